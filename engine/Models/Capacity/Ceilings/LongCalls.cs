using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>A lower bound on the wait behind the calls of a mix. Later batches execute only after a call has ended, however many threads
/// there are. So a transaction waits longer than t if some call has more than t left. By the M/G/∞ queue, the number of such calls has a
/// Poisson distribution, whose mean is the sum of rate × (CPU time − t) over the kinds.</summary>
/// <param name="Kinds">The kinds of the mix; empty without one.</param>
/// <param name="Tps">The rate that a transaction meets on average, per second. Most transactions of a load in bursts meet its high
/// rate.</param>
internal sealed record LongCalls(IReadOnlyList<TransactionKind> Kinds, double Tps)
{
    /// <summary>No window waits longer than this for rare calls.</summary>
    private const double WindowSecondsMax = 300;

    /// <summary>The number of calls in a window then varies by about a fifth.</summary>
    private const double SeenMin = 30;

    public static LongCalls None { get; } = new([], 0);

    public static LongCalls Of(ExperimentDefinition experiment, double tps) =>
        experiment.Workload.Mix is { } mix ? new(mix.Kinds, tps * Unevenness(experiment.Workload.Burst, mix.Kinds)) : None;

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

    /// <summary>Seconds that a run needs to show whether the calls break a limit; 0 if the bound says that they do, or that they come
    /// nowhere near it. They may delay transactions for longer than the bound says, for example by sharing a core.</summary>
    /// <param name="share">The quantile, 0 to 1.</param>
    /// <param name="limit">Its limit in seconds.</param>
    /// <param name="meanTps">The mean rate of the run, transactions per second.</param>
    public double SecondsToSee(double share, double limit, double meanTps)
    {
        // A guess: the bound is wrong by less than twice the rate, and less than half of the limit.
        if (Wait(share) > limit || (this with { Tps = 2 * Tps }).Wait(share) < limit / 2)
            return 0;
        TransactionKind[] lengthy = [.. Kinds.Where(kind => kind.Share > 0 && kind.CpuNs / 1e9 >= limit / 2)];
        double callsPerSecond = meanTps * lengthy.Sum(kind => kind.Share);
        // A call that is shorter than the limit breaks it only if it has to wait for another, which is as likely as one is running.
        double running = Math.Min(1, Tps * lengthy.Sum(kind => kind.Share * kind.CpuNs / 1e9));
        double breaking = lengthy.Any(kind => kind.CpuNs / 1e9 >= limit) ? 1 : running;
        return SecondsToMeet(callsPerSecond * breaking);
    }

    /// <summary>Seconds that a run needs to meet 30 calls, but at most five minutes.</summary>
    /// <param name="callsPerSecond">The mean rate of the calls that matter; above 0.</param>
    public static double SecondsToMeet(double callsPerSecond) => Math.Min(WindowSecondsMax, Math.Ceiling(SeenMin / callsPerSecond));

    /// <summary>The wait and its cause as a clause. There is at least one kind.</summary>
    public string Explain(double share)
    {
        TransactionKind longest = Kinds.Where(kind => kind.Share > 0).MaxBy(kind => kind.CpuNs)!;
        return $"calls of the kind `{longest.Name}` take {Figures.Time(longest.CpuNs / 1e9)} each, and hold up "
            + $"{Figures.Number(100 * (1 - share))} % of the transactions for at least {Figures.Time(Wait(share))}";
    }

    /// <summary>The mean square of the rate, relative to the square of its mean. Bursts shorter than a call do not count.</summary>
    private static double Unevenness(Burst? burst, IReadOnlyList<TransactionKind> kinds)
    {
        if (burst is null || burst.On.Nanoseconds < kinds.Max(kind => kind.CpuNs))
            return 1;
        double on = burst.On.Seconds / (burst.On + burst.Off).Seconds, low = (1 - (on * burst.Factor)) / (1 - on);
        return (on * burst.Factor * burst.Factor) + ((1 - on) * low * low);
    }
}
