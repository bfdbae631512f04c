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
