using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Judgement;

/// <summary>A warm-up that ended before an ordinary first election, so that the figures measure the start and not the network.</summary>
/// <param name="ElectedMs">When the first leader was elected, from the start of the run; null if the run ended before.</param>
/// <param name="Experiment">The experiment.</param>
internal sealed record ShortWarmup(double? ElectedMs, ExperimentDefinition Experiment)
{
    /// <summary>Code of the warning.</summary>
    public const string WarningCode = "run.short-warmup";

    /// <summary>A first election that takes more timeouts than this is a problem of the network, not of the warm-up.</summary>
    private const int TimeoutsMax = 3;

    /// <summary>A wait below this share of the window does not reach the 99th percentile.</summary>
    private const double NoticeableShare = 0.01;

    /// <summary>The share of the window before the first leader, 0 to 1.</summary>
    public double Share => ElectedMs is { } at ? Math.Min(1, (at - Experiment.Warmup.Milliseconds) / Experiment.Duration.Milliseconds) : 1;

    /// <summary>The finding as a sentence.</summary>
    public string Sentence => "The warm-up is too short for the first election: " + (ElectedMs is { } at
        ? $"it lasts {Experiment.Warmup}, and the first leader was elected after {NumberFormat.Elapsed(at)}."
        : $"it lasts {Experiment.Warmup}, and the run ended before election timeouts of up to {Experiment.Consensus.ElectionTimeoutMax}.");

    /// <summary>A warm-up that covers the first election.</summary>
    public Duration Enough =>
        Duration.FromSeconds(Math.Ceiling(Math.Max((ElectedMs ?? 0) / 1e3, Experiment.Consensus.ElectionTimeoutMax.Seconds) * 1.2));

    /// <summary>The warning for the result.</summary>
    public Warning Warning => new(WarningCode, "The warm-up ended before the first election, so throughput and finality include the wait "
        + $"for a leader. Set `warmup` to {Enough} or more.");

    /// <summary>Finds it; null if the warm-up was long enough, or something else delayed the election.</summary>
    public static ShortWarmup? Of(RunResult result, ExperimentDefinition experiment)
    {
        double? elected = result.Leaders.Count > 0 ? result.Leaders[0].StartMs : null;
        double waited = elected ?? ResultCompletion.RunSeconds(result) * 1e3;
        bool isOrdinary = waited <= (elected is null ? 1 : TimeoutsMax) * experiment.Consensus.ElectionTimeoutMax.Milliseconds
            && result.MemoryShortages.Count == 0 && result.Faults.All(f => f.StartMs >= waited) && (elected is not null || !result.Partial);
        var found = new ShortWarmup(elected, experiment);
        return isOrdinary && found.Share > NoticeableShare && result.Throughput.OfferedTps > 0 ? found : null;
    }

    /// <summary>Whether the wait explains at least half of what a run did not commit.</summary>
    public bool Explains(Throughput t) => Share >= (1 - (t.CommittedTps / t.OfferedTps)) / 2;
}
