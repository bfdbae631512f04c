using Aurigraph.Calibration.Monitoring;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>A few loads and sizes that span those of a history. Only they are simulated, however long the history is, and each step lies
/// between them.</summary>
internal sealed class LoadGrid
{
    // A window holds about this many messages or transactions, so that large networks take no longer than small ones.
    private const double MessagesPerWindow = 120_000;
    private const double TransactionsPerWindow = 500_000;

    /// <summary>Loads as shares of the highest.</summary>
    private static readonly double[] Shares = [0, 0.04, 0.12, 0.3, 0.6, 1];

    private readonly long _signature;

    /// <summary>Spans some steady steps.</summary>
    public LoadGrid(IReadOnlyList<HistoryStep> steps, ExperimentDefinition network)
    {
        _signature = network.Crypto.SignatureSize.Bytes;
        double top = Coarse(Math.Max(0.01, steps.Max(s => s.Tps!.Value)), Math.Ceiling), lowest = steps.Min(s => s.Tps!.Value);
        Rates = [.. Shares[Array.FindLastIndex(Shares[..^1], share => share * top <= lowest)..].Select(share => share * top)];
        double[] sizes = [.. steps.Where(s => s.Tps >= top / 100).Select(SizeOf).OfType<double>()];
        (double small, double large) = sizes.Length == 0 ? default : (Quantile.Of(sizes, 0.1), Quantile.Of(sizes, 0.9));
        double stated = network.Workload.TransactionSize.Bytes;
        Sizes = sizes.Length == 0 || (small > stated / 1.2 && large < stated * 1.2) ? [stated]
            : large < 1.5 * small ? [Coarse(Quantile.Median(sizes), Math.Round)] : [Coarse(small, Math.Round), Coarse(large, Math.Round)];
    }

    /// <summary>Transactions per second, rising; at least two.</summary>
    public IReadOnlyList<double> Rates { get; }

    /// <summary>One or two sizes of transactions in bytes, rising.</summary>
    public IReadOnlyList<double> Sizes { get; }

    /// <summary>An experiment for each point, by size and then by rate.</summary>
    public IReadOnlyList<ExperimentDefinition> Experiments(ExperimentDefinition network) =>
        [.. Sizes.SelectMany(size => Rates.Select(rate => InService(network, rate, new ByteCount((long)Math.Ceiling(size)))))];

    /// <summary>The points around a step, with weights that add up to 1.</summary>
    /// <param name="step">A step with a load.</param>
    /// <param name="runs">If given, the rates are those that the runs carried, and the weights extrapolate beyond them.</param>
    public IEnumerable<(int Point, double Weight)> Around(HistoryStep step, IReadOnlyList<CountedRun>? runs = null)
    {
        double large = Sizes.Count == 1 ? 0 : Math.Clamp(((SizeOf(step) ?? Sizes[0]) - Sizes[0]) / (Sizes[1] - Sizes[0]), 0, 1);
        for (int size = 0; size < Sizes.Count; size++)
        {
            int first = size * Rates.Count;
            int below = first + Math.Clamp(Rates.Count(rate => rate <= step.Tps) - 1, 0, Rates.Count - 2);
            (double low, double high) = (Rates[below - first], Rates[below - first + 1]);
            if (runs is not null && runs[below + 1].CommittedTps - runs[below].CommittedTps > (high - low) / 4)
                (low, high) = (runs[below].CommittedTps, runs[below + 1].CommittedTps);
            double up = Math.Clamp((step.Tps!.Value - low) / (high - low), runs is null ? 0 : -0.5, runs is null ? 1 : 2);
            double share = size == 0 ? 1 - large : large;
            yield return (below, share * (1 - up));
            yield return (below + 1, share * up);
        }
    }

    /// <summary>The network in service: warm, without faults, and with a load that begins after the first election.</summary>
    private static ExperimentDefinition InService(ExperimentDefinition network, double rate, ByteCount size)
    {
        double slowdown = network.Live.Slowdown;
        double shortest = Math.Max(0.4 * slowdown, 10 * network.Batching.MaxDelay.Seconds), longest = 30 * slowdown;
        double enough = Math.Min(MessagesPerWindow / MessagesPerSecond(network, rate), TransactionsPerWindow / Math.Max(1, rate));
        var load = new SteadyLoad(rate, Warmup: Slices(shortest / 2), Window: Slices(Math.Max(shortest, Math.Min(enough, longest))))
        {
            Quiet = Slices(3 * network.Consensus.ElectionTimeoutMax.Seconds),
            Drain = Slices(shortest),
            Clients = SteadyClients.Plain,
        };
        return load.On(network with
        {
            Thresholds = [],
            MustRecover = false,
            StartsCold = false,
            Workload = network.Workload with { TransactionSize = size, ClientLatency = Duration.Zero },
        });
    }

    /// <summary>Roughly: each batch reaches every node, each heartbeat every validator, and both are answered.</summary>
    private static double MessagesPerSecond(ExperimentDefinition network, double rate)
    {
        Deployment deployment = network.Deployment;
        double batchesMax = network.Batching.Policy == BatchingPolicy.Waiting ? 5_000
            : deployment.Nodes(network.Workload.SubmitTo).Count() / network.Batching.MaxDelay.Seconds;
        double heartbeats = deployment.Nodes(NodeRole.Validator).Count() / network.Consensus.Heartbeat.Seconds;
        return 2 * ((Math.Min(rate, batchesMax) * deployment.AllNodes.Count()) + heartbeats);
    }

    /// <summary>Work is read every tenth of a second.</summary>
    private static Duration Slices(double seconds) => new((long)Math.Ceiling(seconds * 10) * 100_000_000);

    /// <summary>Rounds to steps of 9 %, so that a little more or less data leaves the grid as it is.</summary>
    private static double Coarse(double value, Func<double, double> round) => Math.Pow(2, round(8 * Math.Log2(value)) / 8);

    private double? SizeOf(HistoryStep step) => step.TransactionBytes is > 0 and var bytes ? Math.Max(1, bytes - _signature) : null;
}
