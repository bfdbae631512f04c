using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Capacity.Tables;

/// <summary>The CSV files of a capacity study.</summary>
internal static class CapacityCsv
{
    /// <summary>Names and contents of the files.</summary>
    public static IEnumerable<(string Name, string Content)> Files(CapacityStudy study)
    {
        yield return ("knees.csv", Csv.Text(
            ["scenario", "outcome", "plannedTps", "kneeLow", "kneeMid", "kneeHigh", "seedLow", "seedHigh", "p50At70Ms", "p95At70Ms",
             "p99At70Ms", "p95At100Ms", "containerLossGapMs", "bottleneck", "bottleneckWhere", "bottleneckUtilisation", "remark"],
            study.Scenarios.Select(s => new object?[]
            {
                s.Name, CapacityDocument.Name(s.Outcome), s.Experiment.Workload.PeakRate, s.Knee?.Low,
                s.Knee?.Mid, s.Knee?.High, s.Knee?.SeedLow, s.Knee?.SeedHigh,
                s.AtSeventyPercent?.Result.Finality.P50, s.AtSeventyPercent?.Result.Finality.P95,
                s.AtSeventyPercent?.Result.Finality.P99, s.AtKnee?.Result.Finality.P95,
                s.ContainerLossGapMs, s.Limit is { } limit ? CapacityWords.Limit(limit) : "", First(s)?.Where,
                First(s)?.Share, s.Remark,
            })));
        yield return ("ceilings.csv", Csv.Text(["scenario", "resource", "where", "tps", "formula", "law"],
            study.Scenarios.SelectMany(s => s.Ceilings.Select(c =>
                new object?[] { s.Name, c.Resource, c.Where, c.Tps, c.Formula, c.Law }))));
        yield return ("probes.csv", Csv.Text(["scenario", "rate", "seed", "windowSeconds", "committedTps", "finalityP50Ms", "finalityP95Ms",
            "finalityP99Ms", "sustained", "reason"],
            study.Scenarios.SelectMany(s => s.Probes.Select(p => new object?[]
            {
                s.Name, p.Rate, p.Seed,
                p.WindowSeconds, p.CommittedTps, p.Finality.P50, p.Finality.P95, p.Finality.P99,
                p.IsSustained, p.Reason,
            }))));
        yield return ("claims.csv", Csv.Text(["id", "scenario", "text", "source", "claimed", "projected", "low", "high", "verdict", "why"],
            study.Claims.Select(c => (Claim: c, Row: ClaimRow.Of(c))).Select(c => new object?[]
            {
                c.Row.Id, c.Row.Scenario, c.Row.Text, c.Row.Source, c.Claim.Claimed,
                c.Claim.Projected, c.Claim.Low, c.Claim.High, ClaimRow.Word(c.Row.Outcome), c.Row.Why,
            })));
        yield return ("contradictions.csv", Csv.Text(["number", "first", "second", "where", "treatment"],
            study.Contradictions.Select(ContradictionRow.Of).Select(c => new object?[] { c.Number,
                c.First, c.Second, c.Where, c.Treatment })));
        yield return ("inputs.csv", Csv.Text(["scenario", "input", "value", "uncertainty", "kneeWhenDear", "kneeWhenCheap"],
            study.Scenarios.SelectMany(s => s.Inputs.Select(i => new object?[] { s.Name, i.Input, i.Value, i.Uncertainty,
                i.KneeWhenDear, i.KneeWhenCheap }))));
        yield return ("sensitivities.csv",
            Csv.Text(["scenario", "input", "value", "span", "distribution", "firstOrder", "totalEffect", "intervalWidthIfKnown", "source"],
            study.Scenarios.SelectMany(s => (s.Drawn?.Inputs ?? []).Select(i => new object?[]
            {
                s.Name, i.Input.Path, i.Input.Nominal, i.Input.Span, i.Input.Distribution, i.First,
                i.Total, i.WidthIfKnown, i.Input.Source,
            }))));
        yield return ("gains.csv", Csv.Text(["scenario", "resource", "factor", "knee", "gain"],
            study.Scenarios.SelectMany(s => s.Gains.Select(g =>
                new object?[] { s.Name, g.Resource, g.Factor, g.Knee, g.Gain }))));
        yield return ("curves.csv", Csv.Text(["scenario", "curve", "kind", "x", "y", "xLabel", "yLabel"],
            study.Scenarios.SelectMany(s => s.Curves.SelectMany(c => Points(s.Name, c)))));
    }

    private static LimitingResource? First(ScenarioCapacity scenario) => scenario.Limit?.Resources is [var first, ..] ? first : null;

    private static IEnumerable<object?[]> Points(string scenario, CapacityCurve curve)
    {
        object?[] Row(string kind, CurvePoint point) =>
            [scenario, curve.Name, kind, point.X, point.Y, curve.InputLabel, curve.OutputLabel];
        string origin = curve.Name == Ageing.CurveName ? "estimated" : "simulated";
        return curve.Points.Select(p => Row(origin, p)).Concat((curve.Fit?.Points ?? []).Select(p => Row("fitted", p)));
    }
}
