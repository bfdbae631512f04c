using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>The part of a service level that a chart of finality can show: a percentile and its limit.</summary>
/// <param name="Percentile">p50, p90, p95, p99 or p999.</param>
/// <param name="LimitMs">Upper limit in milliseconds; null when the service level has none.</param>
internal sealed record ServiceLevel(string Percentile, double? LimitMs)
{
    /// <summary>The first limit on a percentile of finality; p95 without a limit when there is none.</summary>
    public static ServiceLevel Of(CapacityStudy study)
    {
        Threshold? limit = study.Conditions.FirstOrDefault(c => c is { Limit: > 0, LimitedFinality: ['p', ..] });
        return new ServiceLevel(limit?.LimitedFinality ?? "p95", limit?.Limit);
    }

    /// <summary>The service level as text. If the user did not state it and it is not the usual one, the reason follows.</summary>
    public static string Explained(CapacityStudy study) =>
        study.ServiceLevelReason.Length == 0 ? $"{study.ServiceLevel}."
            : $"{study.ServiceLevel} (default, because {study.ServiceLevelReason}). State your own with --slo.";

    /// <summary>The percentile of a distribution in milliseconds; null without samples.</summary>
    public double? Value(Distribution finality) => finality.Of(Percentile);

    /// <summary>"p95 below 200 ms", or the whole service level if it does not limit a percentile.</summary>
    public string Phrase(CapacityStudy study) => LimitMs is { } limit ? $"{Percentile} below {NumberFormat.Milliseconds(limit)}"
        : study.ServiceLevel;
}
