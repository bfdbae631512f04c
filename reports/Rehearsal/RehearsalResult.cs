using Aurigraph.Measurement;
using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Rehearsal;

/// <summary>The result of a rehearsal.</summary>
public sealed record RehearsalResult
{
    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>"simulation" or "live".</summary>
    public required string Mode { get; init; }

    /// <summary>The seed of every run.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>The machine that it ran on.</summary>
    public required MachineEnvironment Environment { get; init; }

    /// <summary>The caveats of the scenario, and of the one to which it grew.</summary>
    public required Caveats Caveats { get; init; }

    /// <summary>Whether it was cancelled before all steps were complete.</summary>
    public required bool Partial { get; init; }

    /// <summary>First the phases, then the tests, each in their order.</summary>
    public required IReadOnlyList<RehearsalStep> Steps { get; init; }

    /// <summary>The runs that the verdicts are based on.</summary>
    public required IReadOnlyList<RehearsalRun> Runs { get; init; }

    /// <summary>The growth of the network; null when it was not requested.</summary>
    public NetworkGrowth? Growth { get; init; }

    /// <summary>Violated safety properties of all runs; empty when there are none.</summary>
    public IReadOnlyList<string> Violations => [.. Runs.SelectMany(r => r.Violations.Select(v => $"{r.Name}: {v}"))];

    /// <summary>Whether no step failed, no safety property was violated and no size was rolled back.</summary>
    public bool Holds => Violations.Count == 0 && Growth?.IsRolledBack != true && Steps.All(s => s.Verdict != StepVerdict.Failed);

    /// <summary>Number of steps with a given verdict.</summary>
    public int Count(StepVerdict verdict) => Steps.Count(s => s.Verdict == verdict);

    /// <summary>The result in one sentence.</summary>
    public string Sentence
    {
        get
        {
            string counts = $"{Count(StepVerdict.Passed)} passed, {Count(StepVerdict.Failed)} failed, {Count(StepVerdict.Skipped)} skipped";
            string verdict = this switch
            {
                { Violations.Count: > 0 } => "violated safety",
                { Partial: true } => "was cut short",
                { Holds: true } => "passes its rehearsal",
                _ => "fails its rehearsal",
            };
            return $"{Scenario} {verdict} {(Mode == "live" ? "live" : $"in {Mode}")}: {counts}.";
        }
    }
}
