using System.Text.Json.Nodes;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Thresholds;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The results of a sweep.</summary>
/// <param name="Plan">The sweep.</param>
/// <param name="Build">The build that computed the results.</param>
/// <param name="Runs">The completed runs, in the order of the plan.</param>
public sealed record SweepResult(SweepPlan Plan, string Build, IReadOnlyList<SweptRun> Runs)
{
    /// <summary>The completed runs of the unchanged scenario, by seed. Its thresholds do not count.</summary>
    public IReadOnlyList<SweptRun> Unchanged { get; init; } = [];

    /// <summary>Whether runs are missing, because the sweep was cancelled.</summary>
    public bool IsPartial => Runs.Count < Plan.Runs.Count || Unchanged.Count < Plan.Unchanged.Count;

    /// <summary>The caveats of all runs.</summary>
    internal Caveats Caveats => Caveats.Joined(Runs.Concat(Unchanged).Select(r => Caveats.In(r.Summary)));

    /// <summary>Runs in which a threshold of the scenario failed.</summary>
    public int Failed => Runs.Count(r => r.FailedThresholds > 0);

    /// <summary>Runs that violated a safety property.</summary>
    public IReadOnlyList<SweptRun> Unsafe =>
        [.. Unchanged.ExceptBy(Runs.Select(r => r.Job), u => u.Job).Concat(Runs).Where(r => r.Violations.Count > 0)];
}

/// <summary>The result of one run.</summary>
/// <param name="Number">Number of the run in the sweep, from 1; 0 for the unchanged scenario.</param>
/// <param name="Run">The run.</param>
/// <param name="Job">Identity of its job, which also names the file with its summary.</param>
/// <param name="Summary">The summary, as in summary.json.</param>
public sealed record SweptRun(int Number, PlannedRun Run, string Job, JsonObject Summary)
{
    /// <summary>Number of thresholds that failed.</summary>
    public int FailedThresholds => Unmet.Count;

    /// <summary>The thresholds that failed.</summary>
    public IReadOnlyList<string> Unmet { get; } =
        [.. (Summary["thresholds"] as JsonArray ?? []).Where(t => (bool?)t!["passed"] == false).Select(t => (string)t!["expression"]!)];

    /// <summary>The violations of safety properties.</summary>
    public IReadOnlyList<string> Violations { get; } = [.. (Summary["safety"]?["violations"] as JsonArray ?? []).Select(v => (string)v!)];

    /// <summary>Why the run did not carry its load; null if it did.</summary>
    public Shortfall? Shortfall { get; } = Shortfall.Of(Summary);

    /// <summary>Hash of the trace.</summary>
    public string? Trace => (string?)Summary["traceHash"];

    /// <summary>Whether a figure is only a lower bound, because transactions were still pending at the end.</summary>
    public bool IsAtLeast(string metric) => MetricLookup.Find(Summary, metric).IsAtLeast;

    /// <summary>The value of a metric in the unit of the summary; null if nothing was measured.</summary>
    public double? Figure(string metric) => MetricLookup.Find(Summary, metric).Actual is { } value && double.IsFinite(value) ? value : null;
}
