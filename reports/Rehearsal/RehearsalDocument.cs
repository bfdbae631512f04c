using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Reports.Rehearsal;

/// <summary>Builds rehearsal.json. Times are in milliseconds, except for the length of runs, which is in seconds; rates are per second.
/// Missing values are null.</summary>
public static class RehearsalDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/rehearsal/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(RehearsalResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        JsonObject document = new()
        {
            ["schema"] = Schema,
            ["scenario"] = result.Scenario,
            ["mode"] = result.Mode,
            ["seed"] = result.Seed,
            ["version"] = result.Version,
            ["commit"] = ProgramRelease.Commit,
            ["partial"] = result.Partial,
            ["holds"] = result.Holds,
            ["passed"] = result.Count(StepVerdict.Passed),
            ["failed"] = result.Count(StepVerdict.Failed),
            ["skipped"] = result.Count(StepVerdict.Skipped),
            ["phases"] = Steps(result, StepKind.Phase),
            ["tests"] = Steps(result, StepKind.Test),
            ["growth"] = result.Growth is { } growth ? Of(growth) : null,
            ["runs"] = new JsonArray([.. result.Runs.Select(Of)]),
        };
        return JsonText.Of(result.Caveats.AddTo(document));
    }

    private static JsonArray Steps(RehearsalResult rehearsal, StepKind kind) => new([.. rehearsal.Steps.Where(s => s.Kind == kind)
        .Select(s => new JsonObject { ["name"] = s.Name, ["verdict"] = RehearsalTables.Word(s.Verdict), ["text"] = s.Text })]);

    private static JsonObject Of(NetworkGrowth growth) => new()
    {
        ["from"] = growth.From,
        ["to"] = growth.To,
        ["seriesOfRuns"] = true,
        ["offeredTps"] = growth.OfferedTps,
        ["rolledBack"] = growth.IsRolledBack,
        ["votersKept"] = growth.LastAccepted?.Voters,
        ["rule"] = growth.Rule,
        ["steps"] = new JsonArray([.. growth.Steps.Select(Of)]),
        ["takenBack"] = growth.Rollback is { } back ? Of(back) : null,
    };

    private static JsonObject Of(GrowthStep step) => new()
    {
        ["name"] = step.Name,
        ["voters"] = step.Voters,
        ["nodes"] = step.Nodes,
        ["changed"] = step.Changed,
        ["changeMs"] = step.ChangeMs,
        ["committedTps"] = step.CommittedTps,
        ["finalityP95"] = step.FinalityP95,
        ["lost"] = step.Lost,
        ["kept"] = step.Reason.Length == 0,
        ["reason"] = step.Reason,
    };

    private static JsonObject Of(RehearsalRun run) => new()
    {
        ["name"] = run.Name,
        ["traceHash"] = run.TraceHash,
        ["seconds"] = run.Seconds,
        ["offeredTps"] = run.OfferedTps,
        ["committedTps"] = run.CommittedTps,
        ["finalityP95"] = run.FinalityP95,
        ["violations"] = new JsonArray([.. run.Violations.Select(v => JsonValue.Create(v))]),
    };
}
