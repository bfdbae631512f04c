using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Planning;

/// <summary>Turns a design into a scenario: the user's, with the changes, the target as its load and its thresholds, and no
/// faults.</summary>
internal static class DesignFile
{
    /// <summary>How such a file begins.</summary>
    public const string Mark = "# Written by `aurigraph-sim plan`.";

    private static readonly Duration Window = Duration.FromSeconds(60);
    private static readonly string[] Unknowns =
        ["costs", "machine", "network", "runtime", "deployment.hosts", "storage.writeAmplification"];

    /// <summary>Reads the scenario of a design.</summary>
    /// <param name="scenario">The user's scenario.</param>
    /// <param name="plan">The design.</param>
    /// <param name="name">What to add to the name of the scenario; null to keep it.</param>
    public static ScenarioReading Read(LoadedScenario scenario, Plan plan, string? name = null)
    {
        // Transactions that come before the first leader would form a backlog.
        var quiet = Duration.FromSeconds(Math.Ceiling(3 * scenario.Experiment.Consensus.ElectionTimeoutMax.Seconds));
        string rate = Invariant($"{plan.Target.Tps:0.####}/s"), own = scenario.Experiment.Name;
        string[] settings =
        [
            .. scenario.Reading.Draws!.Inputs.Where(i => IsDecided(i.Path, plan)).Select(i => $"{i.Path}={i.Nominal}"),
            .. plan.Changes.Select(c => c.Setting), .. plan.Ranges.Select(r => r.Setting),
            .. Dropped(scenario.Experiment, plan.Experiment),
            name is null ? $"name='{own}'" : $"name='{own[..Math.Min(own.Length, 80)]}-{name}'",
            $"description=A design for {NumberFormat.Short(plan.Target.Tps)} transactions a second, as projected by the search",
            $"warmup={quiet + DesignTrial.Warmup}", $"duration={Window}",
            $"workload.stages=[{{rate: 0/s, for: {quiet}}}, {{rampTo: {rate}, over: 1s}}, {{rate: {rate}, for: rest}}]",
            $"thresholds=[{string.Join(", ", plan.Target.Thresholds(Window).Select(t => $"'{t.Expression}'"))}]",
        ];
        return ScenarioReader.ReadText(Portable(scenario.Reading, scenario.File), scenario.File, settings);
    }

    /// <summary>The text of a design's scenario for a file at a path.</summary>
    public static string Text(ScenarioReading design, string path) =>
        $"{Mark} It is a projection: nobody has run it on real hardware.\n{Portable(design, path)}";

    /// <summary>The user's scenario with one more setting; null if that is not valid.</summary>
    public static ExperimentDefinition? With(LoadedScenario scenario, string setting) =>
        ScenarioReader.ReadText(Portable(scenario.Reading, scenario.File), scenario.File, [setting]).Experiment;

    /// <summary>A recommendation is for the choices as the user stated them. Only what nobody knows stays uncertain.</summary>
    private static bool IsDecided(string path, Plan plan) => plan.Decided.Contains(path)
        || (plan.Aims.Contains(PlanAim.Recommended) && !Unknowns.Any(key => PlanRules.Covers(key, path)));

    /// <summary>What belongs to the scenario's own run or to its own nodes.</summary>
    private static IEnumerable<string> Dropped(ExperimentDefinition scenario, ExperimentDefinition design)
    {
        if (scenario.Faults.Count > 0)
            yield return "faults=[]";
        if (scenario.Workload.Trace is not null)
            yield return "workload.arrival=poisson";
        if (scenario.Live.Addresses.Count > 0 && !scenario.Deployment.AllNodes.SequenceEqual(design.Deployment.AllNodes))
            yield return "live.addresses=[]";
    }

    /// <summary>Only the keys that a scenario sets, unless they refer to files that are not found from a path.</summary>
    private static string Portable(ScenarioReading reading, string path) =>
        ScenarioReader.ReadText(reading.OwnYaml, path).ResolvedYaml == reading.ResolvedYaml ? reading.OwnYaml : reading.ResolvedYaml;
}
