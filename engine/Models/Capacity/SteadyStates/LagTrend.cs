using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>How fast the slowest node of a role falls behind the committed log. The trend is that of the least lag in each sixth of the
/// window, because a node that keeps up returns to the same lag after every checkpoint and burst.</summary>
/// <param name="Node">The node.</param>
/// <param name="Entries">Its lag at the end of the window, entries.</param>
/// <param name="EntriesPerSecond">Growth of its lag; positive.</param>
/// <param name="Share">That growth relative to the entries that are committed: the seconds that the node loses per second.</param>
/// <param name="SecondsToFallOut">Seconds of this load, from its start, until the log no longer has what the node needs.</param>
public sealed record LagTrend(NodeId Node, double Entries, double EntriesPerSecond, double Share, double SecondsToFallOut)
{
    /// <summary>A log is compacted in steps of this part of the entries that it retains.</summary>
    internal const double CompactionStep = 0.25;

    /// <summary>A log keeps up to this many times the entries that it retains for a business or slim node that lags.</summary>
    internal const double KeptForSubscribers = SnapshotModel.KeptPerRetained;

    // Lag is counted in whole entries. So growth by less than the second of these over a window may be rounding, and proves nothing.
    private const double RiseMin = 0.5;
    private const double RiseSignificant = 3;

    /// <summary>Whether the lag grows with 95 % confidence.</summary>
    public bool IsSignificant { get; private init; }

    /// <summary>Whether the lower end of the growth is at least half of its estimate.</summary>
    public bool IsClear { get; private init; }

    /// <summary>Returns the trends of the roles whose lag has grown in the window, by chance or not.</summary>
    /// <param name="experiment">An experiment with a steady load.</param>
    /// <param name="result">Its run.</param>
    public static IReadOnlyList<LagTrend> Of(ExperimentDefinition experiment, RunResult result) =>
        result.Steadiness is { } series && SteadyPace.Of(experiment, result) is { EntriesPerSecond: > 0 } pace
            ? [.. series.Lags.Select(lag => Of(experiment, pace, lag, series)).OfType<LagTrend>()] : [];

    private static LagTrend? Of(ExperimentDefinition experiment, SteadyPace pace, LagSeries lag, SteadinessSeries series)
    {
        double[] behind = [.. lag.Entries.Skip(series.SamplesBefore(experiment.Warmup))];
        if (behind.Length < FillTrend.SegmentCount)
            return null;
        double[] least = FillTrend.Least(behind);
        double window = behind.Length * series.StepSeconds;
        var trend = BacklogTrend.Of(least, window / FillTrend.SegmentCount);
        if (trend.Slope * window < RiseMin)
            return null;
        bool isSignificant = trend.Low > 0 && trend.Slope * window >= RiseSignificant;
        double left = Math.Max(0, Room(experiment, pace, lag.Node) - behind[^1]) / trend.Slope;
        return new LagTrend(lag.Node, behind[^1], trend.Slope, trend.Slope / pace.EntriesPerSecond, pace.LoadedSeconds + left)
        {
            IsSignificant = isSignificant,
            IsClear = isSignificant && trend.Low >= trend.Slope / 2,
        };
    }

    /// <summary>How many entries a node may lag until it needs a snapshot; infinite if logs are never compacted. What a subscriber has
    /// received within its window needs no log.</summary>
    private static double Room(ExperimentDefinition experiment, SteadyPace pace, NodeId node)
    {
        if (experiment.Storage.Engine == StateEngine.Memory)
            return double.PositiveInfinity;
        double retained = experiment.Consensus.RetainedEntries;
        if (node.Role == NodeRole.Validator)
            return retained * (1 + (CompactionStep / 2));
        Container container = experiment.Deployment.ContainerOf(node);
        double entry = DiskFootprint.ArchiveBytesPerEntry + (container.Follow == StreamContent.Full ? pace.BytesPerEntry : 0);
        double window = LoadWindows.OfStream(experiment, container).Bytes / entry;
        return (retained * (KeptForSubscribers + (CompactionStep / 2))) + window;
    }
}
