using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The lists on the page of a run: violations, warnings, environment and omissions of the model.</summary>
internal static class PageLists
{
    private const int WarningsMax = 40;
    private const int ViolationsMax = 20;
    private const string Live = "live";

    /// <summary>The violations of safety properties, of which there must be one at least.</summary>
    public static Section Violations(RunResult result)
    {
        IReadOnlyList<string> violations = result.Safety.Violations;
        string title = violations.Count == 1 ? "One safety violation" : $"{NumberFormat.Word(violations.Count)} safety violations";
        string them = violations.Count == 1 ? "it" : "them";
        string again = result.Mode == Live ? "gives the same load again" : $"replays {them}";
        List<Block> blocks = [new Heading(title, $"Seed {result.Seed} {again}"), new Bullets(violations.Take(ViolationsMax))];
        if (violations.Count > ViolationsMax)
            blocks.Add(Prose.Note($"The first {ViolationsMax}; summary.json has all."));
        return new Section(blocks) { Css = "violations" };
    }

    public static Box Warnings(RunResult result)
    {
        IReadOnlyList<Warning> warnings = result.Warnings;
        string title = warnings.Count switch { 0 => "No warnings", 1 => "One warning", var n => $"{NumberFormat.Word(n)} warnings" };
        List<Block> blocks = [new Heading(title)];
        if (warnings.Count > 0)
            blocks.Add(new Facts(warnings.Take(WarningsMax).Select(w => new Fact(w.Code, w.Text))) { Layout = FactLayout.Codes });
        if (warnings.Count > WarningsMax)
            blocks.Add(Prose.Note($"{warnings.Count - WarningsMax} more in summary.json."));
        return new Box(blocks);
    }

    /// <summary>The environment of the run and the command that repeats it.</summary>
    public static Box Environment(RunResult result, ExperimentDefinition experiment, RunReportOptions options)
    {
        bool isLive = result.Mode == Live;
        MachineEnvironment machine = result.Environment;
        string[] parts = [Counted.Of(machine.Cores, "core"), machine.Cpu, machine.Os, machine.Runtime];
        string again = options.ReplayCommand ?? $"{ProgramName.Text} run scenario.yaml --seed {result.Seed}{(isLive ? " --live" : "")}";
        Fact[] facts =
        [
            new(isLive ? "Measured" : "Projected", Software(result)),
            new(result.Cluster.Count > 0 ? "First host" : "Machine", string.Join(", ", parts.Where(part => part.Length > 0))),
            new("Clients", result.Software is null ? ClientWords.Of(experiment.Workload) : ""),
            new("Version", result.Version),
            new("Run", Speed(result)),
            new("CPU time", SpeedWords.Of(result)),
            new("Cost table", isLive ? "" : Costs(experiment.Costs)),
            Safety(result.Safety),
            new("Operations", Findings.Operations(result)),
            new("Seed, trace", $"{result.Seed}, {(result.TraceHash.Length == 0 ? "none: a live run has no trace" : result.TraceHash)}"),
            new(isLive ? "The same load again" : "Replay", again) { IsCode = true },
        ];
        return new Box(new Heading("Environment"), new Facts(facts.Where(fact => fact.Text.Length > 0 || fact.Status is not null)));
    }

    /// <summary>What the model leaves out; no block if the options say that it leaves out nothing.</summary>
    public static IReadOnlyList<Block> Omissions(RunResult result, RunReportOptions options)
    {
        IReadOnlyList<string> omissions = options.Omissions ?? result switch
        {
            { Cluster.Count: > 0 } => ModelOmissions.Cluster,
            { Mode: Live } => ModelOmissions.Live,
            _ => ModelOmissions.Simulation,
        };
        return omissions.Count == 0 ? [] : [new Box(new Heading("What this model leaves out"), new Bullets(omissions))];
    }

    private static string Software(RunResult result) => result switch
    {
        { Software: null } => "Aurigraph.Sim’s own node; the original software was never measured",
        { Mode: Live } => $"Aurigraph.Sim’s own node, not {result.Software}",
        _ => $"Aurigraph.Sim’s own node, with costs fitted to {result.Software}",
    };

    private static string Speed(RunResult result)
    {
        WallClock wall = result.Wall;
        if (wall is not { Seconds: { } real, VirtualSeconds: { } simulated })
            return $"{result.Mode} run";
        string events = wall.Events is { } count ? $"; {NumberFormat.Short(count)} events" : "";
        string rate = wall.EventsPerSecond is { } perSecond ? $", {NumberFormat.Short(perSecond)} per second" : "";
        return $"{NumberFormat.Seconds(simulated)} of virtual time in {NumberFormat.Seconds(real)}{events}{rate}";
    }

    private static string OtherNode(CostTable costs) =>
        costs.Release is { } release && release != ProgramRelease.Version ? $", measured with the node of release {release}" : "";

    private static string Costs(CostTable costs) => $"{costs.Name}{OtherNode(costs)}; "
        + $"signature {NumberFormat.Count(costs.VerifySignatureNs / 1e3)} µs, "
        + $"apply {NumberFormat.Short(costs.ApplyPerTransactionNs / 1e3)} µs, "
        + $"message {NumberFormat.Short(costs.MessageConstantNs / 1e3)} µs, sync {costs.DiskSyncLatency}";

    private static Fact Safety(SafetyFigures safety)
    {
        string properties = string.Join(", ", safety.Checked);
        if (safety.Checked.Count == 0)
            return new Fact("Safety", "") { Status = ("not checked", false) };
        return safety.Violations.Count == 0
            ? new Fact("Safety", $": {properties}") { Status = ("no violation", true) }
            : new Fact("Safety", $" of: {properties}") { Status = (NumberFormat.Plural(safety.Violations.Count, "violation"), false) };
    }
}
