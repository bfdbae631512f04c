using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>Compares two results: the most important figures, and all others that differ.</summary>
public sealed class ResultComparison
{
    /// <summary>Smaller relative differences are counted but not listed.</summary>
    public const double Tolerance = 0.01;

    private static readonly string[] RunAlways =
        ["throughput.committedTps", "finality.p50", "finality.p95", "finality.p99", "container.memoryPeak.max"];
    private static readonly string[] RunAggregates =
        ["container.cpuUtilisation.max", "container.egressUtilisation.max", "container.ingressUtilisation.max",
         "container.diskUtilisation.max", "container.throttledMs.max", "container.memoryKills.sum", "node.lagMs.p95.max"];
    private static readonly string[] RunIgnored = ["wall.", "environment.", "seed", "consensus.electionsPerHour.low",
        "consensus.electionsPerHour.high", "consensus.electionsPerHour.estimate", "thresholds.", "machineSpeed."];

    private static readonly string[] CapacityMetrics = [.. MetricTable.OfStudy.Select(m => m.Path)];

    private static readonly string[] CapacityAlways =
        ["kneeTps.mid", "kneeTps.low", "kneeTps.high", "finality.at70.p95", "finality.at70.p99", "memoryPeak.validator"];

    private ResultComparison(ResultFile a, ResultFile b, IReadOnlyList<string> notes, IReadOnlyList<ComparedFigure> figures,
        IReadOnlyList<(string Name, string A, string B)> words, int alike)
    {
        (A, B, Notes, Words, Alike) = (a, b, notes, words, alike);
        Figures = [.. figures.Select(WithNoise)];
    }

    /// <summary>The first result.</summary>
    public ResultFile A { get; }

    /// <summary>The second result.</summary>
    public ResultFile B { get; }

    /// <summary>Notes for the reader, for example about a different scenario, seed or version.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>The caveats of both results.</summary>
    public Caveats Caveats => Caveats.Between(A.Caveats, B.Caveats);

    /// <summary>The most important figures, then those that may differ by at least <see cref="Tolerance"/>.</summary>
    public IReadOnlyList<ComparedFigure> Figures { get; }

    /// <summary>Values that are not numbers: bottlenecks and outcomes.</summary>
    public IReadOnlyList<(string Name, string A, string B)> Words { get; }

    /// <summary>Number of other figures, which differ by less.</summary>
    public int Alike { get; }

    /// <summary>Whether the noise of any figure is known.</summary>
    public bool HasNoise => Figures.Any(f => f.Noise is not null);

    /// <summary>Whether two runs have the same figures of throughput and finality, as repetitions of a simulation do.</summary>
    internal bool IsRepetition => JsonNode.DeepEquals(A.Document["throughput"], B.Document["throughput"])
        && JsonNode.DeepEquals(A.Document["finality"], B.Document["finality"]);

    /// <summary>Compares two results of the same kind.</summary>
    /// <exception cref="ResultFileException">One is the result of a run and the other that of a capacity study.</exception>
    public static ResultComparison Of(ResultFile a, ResultFile b)
    {
        ArgumentNullException.ThrowIfNull(a);
        ArgumentNullException.ThrowIfNull(b);
        if (a.Kind != b.Kind)
            throw new ResultFileException(b.Path, $"it is the result of a {Kind(b)}, but {a.Path} is that of a {Kind(a)}.",
                "Compare two runs, or two capacity studies.");
        return a.Kind == ResultKind.Run ? OfRuns(a, b) : OfStudies(a, b);
    }

    /// <summary>Finds the figures that a metric refers to: one for a run, one per common scenario for a capacity study.</summary>
    /// <returns>The figures, or what is wrong with the name of the metric.</returns>
    public (IReadOnlyList<ComparedFigure> Figures, string? Fault) Find(string metric)
    {
        if (A.Kind == ResultKind.Run)
        {
            (MetricValue inA, MetricValue inB) = (MetricLookup.Find(A.Document, metric), MetricLookup.Find(B.Document, metric));
            return (inA.Error ?? inB.Error) is { } error ? ([], error)
                : ([WithNoise(Figure("", inA.Path, inA, inB))], null);
        }
        if (!Common(A, B).Any())
            return ([], $"{A.Name} and {B.Name} have no scenario in common; compare studies of the same scenario.");
        string[] found = MetricTable.FindOfStudy(metric) is { } known ? [known.Path]
            : [.. CapacityMetrics.Where(m => m.EndsWith("." + metric, StringComparison.Ordinal))];
        return found.Length switch
        {
            1 => ([.. Common(A, B).Select(c => WithNoise(Figure(c.Name, found[0], c.A, c.B)))], null),
            0 => ([], $"No figure of a capacity study is called {metric}: expected one of {string.Join(", ", CapacityMetrics)}."),
            _ => ([], $"{metric} could be {string.Join(" or ", found)}: write the whole path."),
        };
    }

    private ComparedFigure WithNoise(ComparedFigure figure) => figure.IsExact ? figure with { Noise = SeedNoise.Of(A, B, figure) } : figure;

    private static ResultComparison OfRuns(ResultFile a, ResultFile b)
    {
        List<string> paths = [.. MetricLookup.Paths(a.Document).Concat(MetricLookup.Paths(b.Document)).Distinct(StringComparer.Ordinal)
            .Where(p => !RunIgnored.Any(i => p == i || (i[^1] == '.' && p.StartsWith(i, StringComparison.Ordinal))))];
        ComparedFigure OfMetric(string metric) =>
            Figure("", metric, MetricLookup.Find(a.Document, metric), MetricLookup.Find(b.Document, metric));
        List<ComparedFigure> always = [.. RunAlways.Select(OfMetric)],
            others =
            [
                .. paths.Except(RunAlways, StringComparer.Ordinal).Select(p => Figure("", p, a.Document, b.Document)),
                .. RunAggregates.Select(OfMetric),
            ];
        (string, string, string)[] words = [("bottleneck", Bottleneck(a.Document), Bottleneck(b.Document))];
        return Build(a, b, Remarks(a, b), always, others, words);
    }

    private static ResultComparison OfStudies(ResultFile a, ResultFile b)
    {
        List<ComparedFigure> always = [], others = [];
        List<(string, string, string)> words = [];
        foreach ((string name, JsonObject inA, JsonObject inB) in Common(a, b))
        {
            foreach (string metric in CapacityMetrics)
                (CapacityAlways.Contains(metric) ? always : others)
                    .Add(Figure(name, metric, inA, inB));
            if (Outcome(inA) != "sustained" || Outcome(inB) != "sustained")
                words.Add(($"{name}: outcome", Outcome(inA), Outcome(inB)));
            words.Add(($"{name}: bottleneck", Bottleneck(inA), Bottleneck(inB)));
        }
        List<string> notes = Remarks(a, b);
        foreach ((ResultFile one, ResultFile other, string label) in new[] { (a, b, "A"), (b, a, "B") })
        {
            string[] only = [.. Scenarios(one).Keys.Except(Scenarios(other).Keys, StringComparer.Ordinal)];
            if (only.Length > 0)
                notes.Add($"Only {label} has {string.Join(", ", only)}.");
        }
        // Leaves out figures that neither study has; the outcome explains why they are missing.
        always.RemoveAll(f => f.A is null && f.B is null);
        return Build(a, b, notes, always, others, words);
    }

    private static ComparedFigure Figure(string scenario, string path, JsonObject a, JsonObject b) =>
        Figure(scenario, path, MetricLookup.At(a, path), MetricLookup.At(b, path));

    private static ComparedFigure Figure(string scenario, string path, MetricValue a, MetricValue b) =>
        new(scenario, path, a.Actual, b.Actual) { IsAtLeastA = a.IsAtLeast, IsAtLeastB = b.IsAtLeast };

    private static ResultComparison Build(ResultFile a, ResultFile b, List<string> notes, List<ComparedFigure> always,
        List<ComparedFigure> others, IReadOnlyList<(string, string, string)> words)
    {
        List<ComparedFigure> differ =
            [.. others.Where(f => !f.IsExact || f.A is null != f.B is null || Math.Abs(f.Relative ?? 0) >= Tolerance)];
        if (always.Concat(differ).Any(f => !f.IsExact))
            notes.Add("≥ marks a lower bound: some measurements had not ended when the run did.");
        return new ResultComparison(a, b, notes, [.. always.Concat(differ).OrderBy(f => f.Scenario, StringComparer.Ordinal)], words,
            others.Count - differ.Count);
    }

    private static List<string> Remarks(ResultFile a, ResultFile b)
    {
        List<string> notes = [];
        Differs("scenario", "The scenarios differ");
        Differs("mode", "The modes differ");
        Differs("seed", "The seeds differ");
        Differs("version", "The versions differ");
        if (a.Document["commit"] is not null && b.Document["commit"] is not null)
            Differs("commit", "The commits differ");
        Differs("serviceLevel", "The service levels differ");
        if (Figure("", "machineSpeed.relative", a.Document, b.Document).Relative is { } speed && Math.Abs(speed) >= Tolerance)
        {
            notes.Add($"The speed of the machine changed by {NumberFormat.Change(speed)}, and no figure is corrected for that. " +
                "To compare two builds, use `run --live --against`.");
        }
        foreach ((ResultFile of, string label) in new[] { (a, "A"), (b, "B") })
        {
            if (of.Document["partial"] is JsonValue value && value.GetValueKind() == System.Text.Json.JsonValueKind.True)
                notes.Add($"{label} was cut short.");
            if (MetricLookup.Number(of.Document["slowdown"]) is { } slowdown)
                notes.Add(FormattableString.Invariant($"{label} is a scale model, slowed {slowdown} times."));
            if ((of.Document["safety"] as JsonObject)?["violations"] is JsonArray { Count: > 0 })
                notes.Add($"{label} violated safety.");
        }
        return notes;

        void Differs(string field, string what)
        {
            (string inA, string inB) = (Word(a.Document[field]), Word(b.Document[field]));
            if (inA != inB)
                notes.Add($"{what}: {inA} and {inB}.");
        }
    }

    private static string Word(JsonNode? node) => node is JsonValue ? node.ToString() : "none";

    private static SortedDictionary<string, JsonObject> Scenarios(ResultFile file) =>
        new(((JsonArray)file.Document["scenarios"]!).ToDictionary(s => ResultFile.Text(s!["scenario"])!, s => s!.AsObject(),
            StringComparer.Ordinal), StringComparer.Ordinal);

    private static IEnumerable<(string Name, JsonObject A, JsonObject B)> Common(ResultFile a, ResultFile b)
    {
        SortedDictionary<string, JsonObject> inB = Scenarios(b);
        return Scenarios(a).Where(s => inB.ContainsKey(s.Key)).Select(s => (s.Key, s.Value, inB[s.Key]));
    }

    private static string Outcome(JsonObject scenario) => ResultFile.Text(scenario["outcome"]) ?? NumberFormat.Nothing;

    private static string Bottleneck(JsonObject document)
    {
        if (document["bottleneck"] is not JsonObject bottleneck
            || ResultFile.Text(bottleneck["part"] ?? bottleneck["resource"]) is not { } resource)
            return NumberFormat.Nothing;
        string where = ResultFile.Text(bottleneck["where"]) is { Length: > 0 } place ? $" of {place}" : "";
        return MetricLookup.Number(bottleneck["utilisation"]) is { } busy
            ? $"{CapacityWords.Resource(resource)}{where}, {NumberFormat.Percent(busy)}" : CapacityWords.Resource(resource) + where;
    }

    private static string Kind(ResultFile file) => file.Kind == ResultKind.Run ? "run" : "capacity study";
}
