using Aurigraph.Capacity.Claims;
using Aurigraph.Experiment;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>A claim and its verdict, as shown in reports.</summary>
/// <param name="Id">ID of the claim.</param>
/// <param name="Text">The claim in one line.</param>
/// <param name="Source">The documents that state it.</param>
/// <param name="Scenario">The scenario it is about.</param>
/// <param name="Claimed">The claimed figure with its unit.</param>
/// <param name="Projected">The projected figure with its unit; a dash when there is none.</param>
/// <param name="Interval">The interval of the projection; "exact" when it follows from the scenario alone, "one run" when it comes from a
/// single run.</param>
/// <param name="Outcome">The verdict.</param>
/// <param name="Why">The reason for the verdict.</param>
/// <param name="Rate">The claimed rate, transactions per second; null when the claim is not about the total throughput of the
/// scenario.</param>
/// <param name="Unit">Unit of the figures.</param>
/// <param name="IsGeneral">Whether the claim is about any network, not about this scenario in particular.</param>
internal sealed record ClaimRow(string Id, string Text, string Source, string Scenario, string Claimed, string Projected, string Interval,
    ClaimOutcome Outcome, string Why, double? Rate, string Unit, bool IsGeneral)
{
    public static ClaimRow Of(ClaimVerdict claim) =>
        new(claim.Id, claim.Text, string.Join(", ", claim.Sources), claim.Scenario, claim.ClaimedText, claim.ProjectedText,
        Range(claim), claim.Verdict, claim.Why, claim.IsOwnThroughput && claim.Claimed is { } rate && double.IsFinite(rate) ? rate : null,
        UnitName(claim.Unit), claim.IsGeneral);

    /// <summary>The verdict as text.</summary>
    public static string Word(ClaimOutcome outcome) => outcome switch
    {
        ClaimOutcome.Met => "met",
        ClaimOutcome.NotMet => "not met",
        ClaimOutcome.NotReached => "not reached",
        ClaimOutcome.NotReachable => "not reachable",
        ClaimOutcome.ContradictsItself => "contradicts itself",
        _ => "not judged",
    };

    private static string Range(ClaimVerdict claim)
    {
        if (claim.Projected is null)
            return NumberFormat.Nothing;
        if (claim.IsExact)
            return "exact";
        return claim.Low is { } low && claim.High is { } high
            ? claim.Unit switch
            {
                MetricUnit.Ratio => NumberFormat.Range(NumberFormat.Change(low), NumberFormat.Change(high)),
                MetricUnit.Milliseconds => NumberFormat.Range(NumberFormat.Milliseconds(low), NumberFormat.Milliseconds(high)),
                MetricUnit.Bytes => NumberFormat.Range(NumberFormat.Bytes(low), NumberFormat.Bytes(high)),
                _ => NumberFormat.Interval(low, high),
            }
            : "one run";
    }

    private static string UnitName(MetricUnit unit) => unit switch
    {
        MetricUnit.Milliseconds => "ms",
        MetricUnit.Bytes => "bytes",
        MetricUnit.Rate => "/s",
        MetricUnit.BytesPerSecond => "bytes/s",
        MetricUnit.Ratio => "ratio",
        _ => "",
    };
}
