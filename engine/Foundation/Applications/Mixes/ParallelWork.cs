namespace Aurigraph.Applications.Mixes;

/// <summary>Decides when contracts are worth several threads. Nodes, simulations and ceilings all follow it.</summary>
public static class ParallelWork
{
    /// <summary>Handing a transaction to a thread takes a lock and a few cache misses. Contracts whose mean CPU time is below this many
    /// nanoseconds would gain little, and stay on one thread.</summary>
    public const double ContractNsMin = 2_000;

    /// <summary>Waking a thread takes tens of microseconds, so each one must get at least this many nanoseconds of work.</summary>
    public const double ThreadNsMin = 100_000;

    /// <summary>The number of threads for a batch; at least 1.</summary>
    /// <param name="contractsNs">The CPU time of all its contracts, in nanoseconds.</param>
    /// <param name="transactions">The number of its transactions; it may be a mean.</param>
    /// <param name="threadsMax">The most threads; at least 1.</param>
    public static int Threads(double contractsNs, double transactions, int threadsMax) => contractsNs < ContractNsMin * transactions
        ? 1 : (int)Math.Clamp(Math.Min(contractsNs / ThreadNsMin, transactions), 1, threadsMax);
}
