using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Planning;

/// <summary>Turns a design into a scenario: the user's, with the changes, the target as its load and its thresholds, and no
/// faults.</summary>
internal static class DesignFile
{
    /// <summary>How such a file begins.</summary>
    public const string Mark = "# Written by `aurigraph-sim plan`.";

    private const string Projection = "It is a projection: nobody has run it on real hardware.";

    private static readonly Duration Window = Duration.FromSeconds(60);

    /// <summary>The target of a plan is already the peak of a trace.</summary>
    private static readonly WorstStretch Even = new([1], Window);

    /// <summary>A scenario as a design.</summary>
    public static Design Of(LoadedScenario scenario) => new(scenario.Experiment, scenario.Reading.ContainerGroups);

    /// <summary>Reads the scenario of a design.</summary>
    /// <param name="scenario">The user's scenario.</param>
    /// <param name="plan">The design.</param>
    /// <param name="name">What to add to the name of the scenario; null to keep it.</param>
    public static ScenarioReading Read(LoadedScenario scenario, Plan plan, string? name = null) => Read(scenario,
    [
        .. Nominal(scenario, path => IsDecided(path, plan)), .. KeyRoles.SettingsOf(plan.Changes),
        .. plan.Ranges.Select(r => r.Setting),
        .. Dropped(scenario.Experiment, plan.Experiment), Named(scenario, name),
        $"description=A design for {NumberFormat.Short(plan.Target.Tps)} transactions a second, as projected by the search",
        .. Load(scenario, plan.Target, Even), .. MeanLoad.Setting(scenario.Experiment),
    ]);

    /// <summary>Reads a design that a capacity study advises, at a load that it sustains. With a trace, that load is the
    /// mean, and the scenario repeats the worst stretch. The suffix is added to its name.</summary>
    public static ScenarioReading Read(LoadedScenario scenario, BestSettings best, PlanTarget target, string suffix) => Read(scenario,
    [
        .. Nominal(scenario, path => !UnknownCosts.Include(path)), .. KeyRoles.SettingsOf(best.Changes),
        .. Dropped(scenario.Experiment, best.Experiment), Named(scenario, suffix),
        $"description=A design that a capacity study has found, at {NumberFormat.Short(target.Tps)} transactions a second",
        .. Load(scenario, target, WorstStretch.Of(scenario.Experiment.Workload)),
    ]);

    /// <summary>The text of a design's scenario for a file at a path. Comments say what was read of its machines.</summary>
    public static string Text(LoadedScenario scenario, Plan plan, string name, string path)
    {
        IEnumerable<string> machines = plan.Bill.Lines.Select(line => line.Type).OfType<MachineType>().Distinct()
            .Select(type => $"{type.Name}: {type.Figures}.");
        IEnumerable<string> notes = machines.Any() ? machines.Concat(plan.Bill.Notes.Select(note => $"Note: {note}.")) : [];
        return $"{Mark} {Projection}\n{string.Concat(notes.Select(note => $"# {CommentText.Of(note)}\n"))}"
            + Brief(scenario, Read(scenario, plan, name), path);
    }

    /// <summary>The text of a scenario that a capacity study writes. Its folder is not known yet, so it refers to no other file.</summary>
    /// <param name="scenario">The scenario that the design comes from.</param>
    /// <param name="design">The design.</param>
    public static string TextOfStudy(LoadedScenario scenario, ScenarioReading design) =>
        $"# Written by `aurigraph-sim capacity`. {Projection}\n{Brief(scenario, design, Path.Combine("any", "other", "folder.yaml"))}";

    /// <summary>The user's scenario with more settings; null if that is not valid.</summary>
    public static LoadedScenario? Changed(LoadedScenario scenario, IReadOnlyList<string> settings) =>
        Read(scenario, settings) is { Experiment: { } changed } reading
            ? new LoadedScenario(scenario.File, [.. scenario.Overrides, .. settings], changed, reading) : null;

    /// <summary>The user's scenario with changes that may remove nodes, and so without what names nodes; null if that is not
    /// valid.</summary>
    public static LoadedScenario? Changed(LoadedScenario scenario, IReadOnlyList<PlanChange> changes) =>
        Changed(scenario, [.. KeyRoles.SettingsOf(changes), .. WithoutNodeNames(scenario)]);

    /// <summary>The overrides that remove the faults and the addresses of a scenario.</summary>
    public static string[] WithoutNodeNames(LoadedScenario scenario)
    {
        string[] faults = scenario.Experiment.Faults.Count > 0 ? ["faults=[]"] : [];
        string[] addresses = scenario.Experiment.Live.Addresses.Count > 0 ? ["live.addresses=[]"] : [];
        return [.. faults, .. addresses];
    }

    /// <summary>Reads the user's scenario with more settings. The result may have errors. If the scenario was not allowed to refer to
    /// files, the settings are not either.</summary>
    public static ScenarioReading Read(LoadedScenario scenario, IReadOnlyList<string> settings)
    {
        string text = Portable(scenario.Reading, scenario.File);
        return scenario.Reading.IsClosed
            ? ScenarioReader.ReadClosedText(text, scenario.File, settings) : ScenarioReader.ReadText(text, scenario.File, settings);
    }

    /// <summary>The overrides that make some uncertain inputs certain, at their stated values.</summary>
    public static IEnumerable<string> Nominal(LoadedScenario scenario, Func<string, bool> isDecided) =>
        scenario.Reading.Draws!.Inputs.Where(input => isDecided(input.Path)).Select(input => $"{input.Path}={input.Nominal}");

    private static string Named(LoadedScenario scenario, string? suffix)
    {
        string own = scenario.Experiment.Name;
        return suffix is null ? $"name='{own}'" : $"name='{own[..Math.Min(own.Length, 80)]}-{suffix}'";
    }

    private static IEnumerable<string> Load(LoadedScenario scenario, PlanTarget target, WorstStretch stretch)
    {
        Workload stated = scenario.Experiment.Workload;
        // Transactions that come before the first leader would form a backlog.
        var quiet = Duration.FromSeconds(Math.Ceiling(3 * scenario.Experiment.Consensus.ElectionTimeoutMax.Seconds));
        Duration warmup = quiet + DesignTrial.Warmup;
        Duration window = stated.Burst is null && stretch.Period is null ? Window : LoadPeriods.Whole(stated, Window);
        (double[] trace, double scale) = stretch.Repeated(warmup, warmup + window);
        if (stated.Trace is not null)
        {
            string rates = string.Join(", ", trace.Select(factor => Invariant($"{factor:0.####}")));
            yield return $"workload.arrival={(stretch.Period is null ? "poisson" : $"{{rates: [{rates}], step: {stretch.Step}}}")}";
        }
        string rate = Invariant($"{target.Tps * scale:0.####}/s");
        IEnumerable<Threshold> thresholds = (target with { Tps = target.Tps * stretch.Mean }).Thresholds(window);
        yield return $"warmup={warmup}";
        yield return $"duration={window}";
        yield return $"workload.stages=[{{rate: 0/s, for: {quiet}}}, {{rampTo: {rate}, over: 1s}}, {{rate: {rate}, for: rest}}]";
        yield return $"thresholds=[{string.Join(", ", thresholds.Select(t => $"'{t.Expression}'"))}]";
    }

    /// <summary>A recommendation is for the choices as the user stated them. Only what nobody knows stays uncertain.</summary>
    private static bool IsDecided(string path, Plan plan) =>
        plan.Decided.Contains(path) || (plan.Aims.Contains(PlanAim.Recommended) && !UnknownCosts.Include(path));

    /// <summary>What belongs to the scenario's own run or to its own nodes.</summary>
    private static IEnumerable<string> Dropped(ExperimentDefinition scenario, ExperimentDefinition design)
    {
        if (scenario.Faults.Count > 0)
            yield return "faults=[]";
        if (scenario.Live.Addresses.Count > 0 && !scenario.Deployment.AllNodes.SequenceEqual(design.Deployment.AllNodes))
            yield return "live.addresses=[]";
    }

    private static string Brief(LoadedScenario scenario, ScenarioReading design, string path) =>
        BriefScenario.Of(Portable(design, path), scenario.Reading.OwnYaml, path);

    /// <summary>Only the keys that a scenario sets, unless they refer to files that are not found from a path.</summary>
    private static string Portable(ScenarioReading reading, string path) =>
        ScenarioReader.ReadText(reading.OwnYaml, path).ResolvedYaml == reading.ResolvedYaml ? reading.OwnYaml : reading.ResolvedYaml;
}
