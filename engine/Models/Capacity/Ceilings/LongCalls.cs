using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>A lower bound on the wait behind the calls of a mix. Later batches execute only after a call has ended, however many threads
/// there are. So a transaction waits longer than t if some call has more than t left. By the M/G/∞ queue, the number of such calls has a
/// Poisson distribution, whose mean is the sum of rate × (CPU time − t) over the kinds.</summary>
/// <param name="Kinds">The kinds of the mix; empty without one.</param>
/// <param name="Tps">Transactions per second of the whole network.</param>
internal sealed record LongCalls(IReadOnlyList<TransactionKind> Kinds, double Tps)
{
    public static LongCalls None { get; } = new([], 0);

    public static LongCalls Of(ExperimentDefinition experiment, double tps) =>
        experiment.Workload.Mix is { } mix ? new(mix.Kinds, tps) : None;

    /// <summary>Seconds that a quantile of the transactions waits at least.</summary>
    /// <param name="share">The quantile, 0 to 1.</param>
    public double Wait(double share)
    {
        double callsAllowed = -Math.Log(share);
        (double rate, double busy, double wait) = (0, 0, 0);
        // The sum is linear in t between two CPU times, and each further kind can only raise its root.
        foreach (TransactionKind kind in Kinds.Where(kind => kind.Share > 0).OrderByDescending(kind => kind.CpuNs))
        {
            rate += Tps * kind.Share;
            busy += Tps * kind.Share * kind.CpuNs / 1e9;
            wait = Math.Max(wait, (busy - callsAllowed) / rate);
        }
        return wait;
    }

    /// <summary>That wait and its cause as a clause. There is at least one kind.</summary>
    public string Explain(double share)
    {
        TransactionKind longest = Kinds.Where(kind => kind.Share > 0).MaxBy(kind => kind.CpuNs)!;
        return $"calls of the kind `{longest.Name}` take {Figures.Time(longest.CpuNs / 1e9)} each, and hold up "
            + $"{Figures.Number(100 * (1 - share))} % of the transactions for at least {Figures.Time(Wait(share))}";
    }
}
