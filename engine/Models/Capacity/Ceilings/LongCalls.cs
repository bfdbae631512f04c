using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using MathNet.Numerics;
using MathNet.Numerics.RootFinding;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>A lower bound on the wait behind the calls of a mix. Later batches execute only after a call has ended, however many threads
/// there are. So a transaction waits longer than t if some call has more than t left. By the M/G/∞ queue, the number of such calls has a
/// Poisson distribution, whose mean is the sum of rate × (CPU time − t) over the kinds.
/// <para>Calls that outlast many batches also queue behind each other, because calls run side by side only within a batch. Each such
/// kind is treated as an M/D/1 queue (Erlang, 1909), and the longer of the two waits counts.</para></summary>
/// <param name="Kinds">The kinds of the mix; empty without one.</param>
/// <param name="Tps">The rate that a transaction meets on average, per second. Most transactions of a load in bursts meet its high
/// rate.</param>
internal sealed record LongCalls(IReadOnlyList<TransactionKind> Kinds, double Tps)
{
    /// <summary>A call that lasts for fewer batches seldom finds another before it, because batches come at regular times.</summary>
    private const double BatchesMin = 4;

    /// <summary>The terms of Erlang's sum alternate, and lose their digits for waits of more than so many calls.</summary>
    private const double QueuedMax = 10;

    /// <summary>A node refuses queries if it is this many seconds behind, on top of the delay of the committed stream.</summary>
    internal const double StaleSeconds = 1;

    public static LongCalls None { get; } = new([], 0);

    /// <summary>The longest time for which a batch stays open, seconds; infinite if a batch waits for the one before.</summary>
    private double BatchSeconds { get; init; }

    /// <summary>The mean rate, per second. Bursts only lengthen a queue, so this one gives a lower bound.</summary>
    private double MeanTps { get; init; }

    public static LongCalls Of(ExperimentDefinition experiment, double tps) => experiment.Workload.Mix is not { } mix ? None
        : new(mix.Kinds, tps * Unevenness(experiment.Workload.Burst, mix.Kinds))
        {
            BatchSeconds = experiment.Batching.Policy == BatchingPolicy.Waiting ? double.PositiveInfinity
                : experiment.Batching.MaxDelay.Seconds,
            MeanTps = tps,
        };

    /// <summary>The 99.9th percentile of the wait behind calls, divided by the lag at which a node refuses queries. Above 1, the node
    /// refuses too many queries. It is 0 if the load has none.</summary>
    public static double Staleness(ExperimentDefinition experiment, double tps) => experiment.Workload.QueriesPerTransaction > 0
        ? Of(experiment, tps).Wait(1 - LoadShares.RefusedMax) / (StaleSeconds + experiment.Observers.MaxDelay.Seconds) : 0;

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
            wait = Math.Max(wait, Math.Max((busy - callsAllowed) / rate, QueuedWait(kind, share)));
        }
        return wait;
    }

    /// <summary>The wait and its cause as a clause. There is at least one kind.</summary>
    public string Explain(double share)
    {
        TransactionKind longest = Kinds.Where(kind => kind.Share > 0).MaxBy(kind => (QueuedWait(kind, share), kind.CpuNs))!;
        return $"calls of the kind `{longest.Name}` take {Figures.Time(longest.CpuNs / 1e9)} each, and hold up "
            + $"{Figures.Number(100 * (1 - share))} % of the transactions for at least {Figures.Time(Wait(share))}";
    }

    /// <summary>The share of the arrivals at an M/D/1 queue that wait for at most so many calls.</summary>
    private static double Within(double calls, double busy) => (1 - busy) * Enumerable.Range(0, (int)calls + 1)
        .Sum(k => Math.Pow(busy * (k - calls), k) / SpecialFunctions.Factorial(k) * Math.Exp(busy * (calls - k)));

    private double QueuedWait(TransactionKind kind, double share)
    {
        double seconds = kind.CpuNs / 1e9, calls = MeanTps * kind.Share;
        // A queue has no longest wait, so the maximum that a run sees depends on the length of the run.
        if (share >= 1 || seconds <= BatchesMin * BatchSeconds)
            return 0;
        double busy = seconds * (BatchSeconds > 0 ? (1 - Math.Exp(-calls * BatchSeconds)) / BatchSeconds : calls);
        return busy <= 1 - share ? 0 : busy >= 1 || Within(QueuedMax, busy) <= share ? QueuedMax * seconds
            : seconds * Brent.FindRoot(queued => Within(queued, busy) - share, 0, QueuedMax, accuracy: 1e-6);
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
