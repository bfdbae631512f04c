using Aurigraph.Experiment;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Sweeps;

/// <summary>Reads sweep files. It also reads the scenario of every run, so that all errors are known before the first one starts.</summary>
public sealed class SweepReader
{
    /// <summary>Most runs of any sweep. The scenarios and summaries of all runs are in memory.</summary>
    public const int RunsMax = 20_000;

    /// <summary>Most characters of the resolved scenarios of all runs together. Each takes two bytes of memory.</summary>
    private const long CharactersMax = 2_000_000_000;

    /// <summary>Besides rates, the metrics of which more is better.</summary>
    private static readonly string[] Gains =
        ["throughput.admitted", "throughput.final", "throughput.committed", "storage.cacheHitRatio", "health.passRate",
            "operations.completed"];

    private readonly ScenarioErrors _errors = new();
    private readonly ReadContext _context;

    /// <summary>The warnings about keys that change nothing, once for each run.</summary>
    private readonly List<string> _idle = [];

    private SweepReader() => _context = new ReadContext(_errors, new PartFiles(Catalog.BuiltIn));

    /// <summary>Reads a file.</summary>
    /// <param name="path">Path of the file.</param>
    /// <param name="runsMax">Most runs that the sweep may have.</param>
    public static SweepReading Read(string path, int runsMax)
    {
        if (string.IsNullOrWhiteSpace(path))
            return new SweepReading { Plan = null, Errors = [new ScenarioError("FILE", 0, 0, "", "the name is empty; name a sweep file")] };
        string? text = PartFiles.ReadFile(path, out string? error);
        return text is not null ? ReadText(text, path, runsMax)
            : new SweepReading { Plan = null, Errors = [new ScenarioError(path, 0, 0, "", error!)] };
    }

    /// <summary>Reads a text.</summary>
    /// <param name="text">The sweep.</param>
    /// <param name="path">Path to show in error messages. Relative paths in the text start at its folder.</param>
    /// <param name="runsMax">Most runs that the sweep may have.</param>
    public static SweepReading ReadText(string text, string path, int runsMax)
    {
        SweepReader reader = new();
        SweepPlan? plan = reader.Plan(text, new SourceFile(path, Path.GetDirectoryName(path)), runsMax);
        return new SweepReading { Plan = reader._errors.Count == 0 ? plan : null, Errors = reader._errors.ToList() };
    }

    private SweepPlan? Plan(string text, SourceFile file, int runsMax)
    {
        SourceNode? node = YamlTree.Load(text, file, _errors);
        if (node is not MappingNode map)
        {
            if (node is not null)
                _errors.Add(node, "", $"{node.Kind} was found where {SweepKeys.Root.Expected} was expected");
            return null;
        }
        KeyValues root = SweepKeys.Root.ReadPartly(map, "", _context);
        RequireMetrics(root, SweepKeys.Figures, text => text);
        RequireMetrics(root, SweepKeys.Pareto, text => GoalOf(text).Metric);
        if (_errors.Count > 0 || ScenarioOf(root) is not { } scenario || !FitsIn(root, runsMax))
            return null;
        int? samples = root.TryGet(SweepKeys.Samples, out int count) ? count : null;
        IReadOnlyList<IReadOnlyList<MappingEntry>>? combinations = [[]];
        if (root.TryGet(SweepKeys.Vary, out SourceNode? vary))
            combinations = new SweepMatrix(scenario, _context).Read(vary, samples);
        return combinations is null ? null : Plan(root, scenario, combinations);
    }

    private SweepPlan? Plan(KeyValues root, string scenario, IReadOnlyList<IReadOnlyList<MappingEntry>> combinations)
    {
        List<string> paths = [.. combinations.SelectMany(c => c).Select(SweepMatrix.PathOf).Distinct(StringComparer.Ordinal)];
        ILookup<string, MappingEntry>[] byPath = [.. combinations.Select(c => c.ToLookup(SweepMatrix.PathOf, StringComparer.Ordinal))];
        (SweptKey Key, IReadOnlyList<SweptValue?> Values)[] keys =
            [.. paths.Select(p => SweptValues.Of(p, [.. byPath.Select(c => c[p].FirstOrDefault()?.Value)]))];
        List<PlannedRun> runs = [];
        (string name, double memory) = ("", 0);
        IReadOnlyList<ulong?> seeds = root.TryGet(SweepKeys.Seeds, out IReadOnlyList<ulong>? listed) ? [.. listed.Cast<ulong?>()] : [null];
        Dictionary<string, int> firsts = new(StringComparer.Ordinal);
        for (int i = 0; i < combinations.Count && _errors.Count < ScenarioErrors.Limit; i++)
        {
            IReadOnlyList<SweptValue?> values = [.. keys.Select(k => k.Values[i])];
            // The first seed shows the errors of a combination.
            foreach (ulong? seed in seeds)
            {
                ScenarioReading reading = Resolve(scenario, combinations[i], seed);
                _errors.Add(reading.Errors);
                if (!reading.IsValid)
                    break;
                if (runs.Count == 0 && !FitsInMemory(root, reading.ResolvedYaml.Length, (long)combinations.Count * seeds.Count))
                    return null;
                _idle.AddRange(reading.Warnings.Where(w => w.Code == ScenarioWarning.NoEffect).Select(w => w.Text));
                (name, memory) = (reading.Experiment.Name, Math.Max(memory, SimulationMemory.Peak(reading.Experiment)));
                runs.Add(new PlannedRun(i + 1, values, reading.Experiment.Seed, reading.ResolvedYaml));
            }
            if (runs.Count > 0 && runs[^1].Combination == i + 1 && !root.Has(SweepKeys.Samples)
                && !firsts.TryAdd(runs[^1].Scenario, i + 1))
                _errors.Add(root.At(SweepKeys.Vary), SweepKeys.Vary.Name,
                    $"the combinations {firsts[runs[^1].Scenario]} and {i + 1} ({Text(values)}) give the same scenario; remove one");
        }
        bool isList = root.GetOr(SweepKeys.Vary, null) is SequenceNode;
        ScenarioReading[] unchanged =
            keys.Length == 0 ? [] : Unchanged(scenario, seeds, text => isList || runs.Any(r => r.Scenario == text));
        return new SweepPlan
        {
            Name = root.Get(SweepKeys.Name),
            Description = root.GetOr(SweepKeys.Description, "")!,
            Scenario = name,
            ScenarioFile = scenario,
            IsDrawn = root.Has(SweepKeys.Samples),
            Keys = [.. keys.Select(k => k.Key)],
            Figures = [.. root.Get(SweepKeys.Figures).Select(f => PathOf(f.Value))],
            Pareto = [.. root.Get(SweepKeys.Pareto).Select(f => GoalOf(f.Value))],
            Runs = runs,
            Unchanged = [.. unchanged.Select(u => new PlannedRun(0, new SweptValue?[keys.Length], u.Experiment!.Seed, u.ResolvedYaml))],
            Warnings = [.. _idle.CountBy(text => text).Where(w => isList || w.Value == runs.Count).Select(w => w.Key)],
            PeakMemory = unchanged.Take(1).Select(u => SimulationMemory.Peak(u.Experiment!)).Append(memory).Max(),
        };
    }

    /// <summary>The scenario without changes, for each seed; none if it is invalid or not wanted.</summary>
    private static ScenarioReading[] Unchanged(string scenario, IReadOnlyList<ulong?> seeds, Func<string, bool> isWanted)
    {
        if (!isWanted(Resolve(scenario, [], seeds[0]).ResolvedYaml))
            return [];
        ScenarioReading[] readings = [.. seeds.Select(seed => Resolve(scenario, [], seed))];
        return readings.All(r => r.IsValid) ? readings : [];
    }

    private static ScenarioReading Resolve(string scenario, IReadOnlyList<MappingEntry> changes, ulong? seed) =>
        ScenarioReader.Read(scenario, (tree, context) =>
        {
            // A part such as `network` comes before keys within it, which change the part.
            foreach (MappingEntry change in changes.OrderBy(c => c.Key.Text.Count(l => l is '.' or '[')))
                tree = ScenarioOverride.Apply(tree, change, context);
            return seed is null ? tree : ScenarioOverride.Apply(tree, FormattableString.Invariant($"seed={seed}"), context);
        }, Catalog.BuiltIn);

    /// <summary>Finds the scenario; null if there is none.</summary>
    private string? ScenarioOf(KeyValues root)
    {
        string written = root.Get(SweepKeys.Scenario);
        string beside = Path.Combine(root.Node.File.Directory ?? "", written);
        if (File.Exists(beside))
            return beside;
        if (Catalog.BuiltIn.Scenario(written) is not null)
            return written;
        _errors.Add(root.At(SweepKeys.Scenario), SweepKeys.Scenario.Name,
            $"there is no file `{beside}`, and the catalog has no such scenario"
            + NearestName.Hint(written, Catalog.BuiltIn.Scenarios().Select(s => s.Name)));
        return null;
    }

    private bool FitsIn(KeyValues root, int runsMax)
    {
        int? samples = root.TryGet(SweepKeys.Samples, out int count) ? count : null;
        long combinations = root.TryGet(SweepKeys.Vary, out SourceNode? vary) ? SweepMatrix.Count(vary, samples) : 1;
        int seeds = root.GetOr(SweepKeys.Seeds, [0])!.Count;
        decimal runs = (decimal)combinations * seeds;
        if (vary is null && (seeds == 1 || samples is not null))
            _errors.Add(root.Node, SweepKeys.Vary.Name, $"the key is missing; it takes {SweepKeys.Vary.Form.Expected}");
        else if (runs > runsMax)
            _errors.Add(root.Node, "", $"the sweep has {NumberFormat.Count((double)runs)} runs, more than {NumberFormat.Count(runsMax)}; "
                + $"vary less, use fewer seeds, or {(runs > RunsMax ? "split the sweep" : "add --force")}");
        return _errors.Count == 0;
    }

    private bool FitsInMemory(KeyValues root, int charactersPerRun, long runs)
    {
        if (runs * charactersPerRun <= CharactersMax)
            return true;
        _errors.Add(root.Node, "", $"the scenarios of the {NumberFormat.Count(runs)} runs have more than "
            + $"{NumberFormat.Count(CharactersMax)} characters together; split the sweep, or shorten the lists of the scenario");
        return false;
    }

    private void RequireMetrics(KeyValues root, Key<IReadOnlyList<ListItem<string>>> key, Func<string, string> metricOf)
    {
        HashSet<string> seen = new(StringComparer.Ordinal);
        foreach (ListItem<string> item in root.Readable(key))
        {
            string metric = PathOf(metricOf(item.Value));
            if (MetricTable.Find(metric) is null)
                _errors.Add(item.Node, item.Path, MetricTable.Fault(metric));
            else if (!seen.Add(metric))
                _errors.Add(item.Node, item.Path, $"`{metric}` is listed twice; name another metric");
        }
    }

    private static SweepGoal GoalOf(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        ["max", var metric] => new SweepGoal(PathOf(metric), IsMaximised: true),
        ["min", var metric] => new SweepGoal(PathOf(metric), IsMaximised: false),
        _ => new SweepGoal(PathOf(text), MetricTable.UnitOf(text) == MetricUnit.Rate || Gains.Contains(PathOf(text))),
    };

    /// <summary>The full name of a metric of the run. Aggregates have no shorter name.</summary>
    private static string PathOf(string metric) =>
        MetricTable.Find(metric) is { Aggregate: null, Metric: var found } ? found.Path : metric;

    private static string Text(IReadOnlyList<SweptValue?> values) => string.Join(", ", values.Select(v => v?.Text ?? "unchanged"));
}
