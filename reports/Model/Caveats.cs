using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Model;

/// <summary>What changes how a whole report must be read: costs of other software, costs that failed their check, a slowed scale model.
/// This is the only place that derives them from a scenario or a result, and every <see cref="Report"/> needs them.</summary>
public sealed class Caveats
{
    // Fields of JSON documents. Each is left out if there is nothing to say.
    private const string SoftwareField = "standIn";
    private const string CheckField = "failedCheck";
    private const string GuessField = "applicationGuess";

    private const string GuessName = "guess";

    private readonly StandIn? _costs;
    private readonly IReadOnlyList<Caveat> _others;

    private Caveats(StandIn? costs, params IReadOnlyList<Caveat> others) => (_costs, _others) = (costs, others);

    /// <summary>For a report that rests on no cost table of the user.</summary>
    public static Caveats None { get; } = new(costs: null);

    /// <summary>All of them, in the order in which they are shown.</summary>
    public IReadOnlyList<Caveat> All => _costs is null ? _others : [_costs.Caveat, .. _others];

    /// <summary>Their texts.</summary>
    public IEnumerable<string> Sentences => All.Select(caveat => caveat.Text);

    /// <summary>Whether the costs describe other software than this project's node.</summary>
    internal bool IsOfOtherSoftware => _costs?.Software is not null;

    /// <summary>Documents name it. It is a caveat only where two results with different applications are compared.</summary>
    private NamedApplication? Application { get; init; }

    /// <summary>For projections of these scenarios.</summary>
    public static Caveats Of(params IEnumerable<ExperimentDefinition> scenarios) =>
        Joined(scenarios.Select(scenario => new Caveats(
            StandIn.Of(scenario.Costs.Software, scenario.Costs.FailedCheck, isLive: false),
            [.. Guess(scenario.Costs.ApplicationGuess), .. Records(scenario.RecordsCaveat())])
        {
            Application = NamedApplication.Of(scenario),
        }));

    /// <summary>For a run, simulated or live.</summary>
    public static Caveats Of(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return new Caveats(StandIn.Of(result.Software, result.FailedCheck, isLive: result.Mode == "live"),
            [.. result.Warnings.Select(From).OfType<Caveat>(), .. Scale(result.Slowdown, ScaleModelText.Meaning(result))])
        {
            Application = NamedApplication.Of(result),
        };
    }

    /// <summary>The caveat for a warning that changes the meaning of every figure; null for other warnings.</summary>
    internal static Caveat? From(Warning warning) => warning.Code switch
    {
        Warning.Void => new Caveat("void", warning.Text),
        Warning.DisksFaster => new Caveat("disks", warning.Text),
        _ => null,
    };

    /// <summary>For measurements of real nodes that run this scenario.</summary>
    public static Caveats OfLive(ExperimentDefinition scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        double slowdown = scenario.Live.Slowdown;
        return new Caveats(StandIn.Of(scenario.Costs.Software, scenario.Costs.FailedCheck, isLive: true),
            Scale(slowdown, ScaleModelText.Meaning(slowdown))) { Application = NamedApplication.Of(scenario) };
    }

    /// <summary>For projections with a cost table that has these values of <c>software</c> and <c>failedCheck</c>.</summary>
    public static Caveats OfCosts(string? software, string? failedCheck) => new(StandIn.Of(software, failedCheck, isLive: false));

    /// <summary>Those that a stored result has from <see cref="AddTo"/>.</summary>
    internal static Caveats In(JsonObject document)
    {
        string? software = ResultFile.Text((document[SoftwareField] as JsonObject)?["software"]);
        bool isLive = ResultFile.Text(document["mode"]) == "live";
        return new Caveats(StandIn.Of(software, ResultFile.Text(document[CheckField]), isLive),
            Guess(ResultFile.Text(document[GuessField]))) { Application = NamedApplication.In(document) };
    }

    /// <summary>For a report on several results. Nothing is said twice.</summary>
    public static Caveats Joined(IEnumerable<Caveats> parts)
    {
        Caveats[] all = [.. parts];
        var costs = StandIn.Joined([.. all.Select(part => part._costs).OfType<StandIn>()]);
        NamedApplication[] applications = [.. all.Select(part => part.Application).OfType<NamedApplication>().Distinct()];
        return new Caveats(costs, [.. all.SelectMany(part => part._others).Distinct()])
        {
            Application = applications is [var only] ? only : null,
        };
    }

    /// <summary>These, and how the clients of some scenarios submit. Costs of other software include its own protocol.</summary>
    public Caveats WithClients(params IEnumerable<ExperimentDefinition> scenarios) => scenarios
        .Where(scenario => scenario.Costs is { Node.IsStated: true, Software: null })
        .Select(scenario => new Caveat("clients", ClientWords.Of(scenario.Workload))).Distinct()
        .Aggregate(this, (all, next) => all.With(next));

    /// <summary>These and one more.</summary>
    public Caveats With(Caveat caveat) => new(_costs, [.. _others, caveat]) { Application = Application };

    /// <summary>Returns a document, to which it adds the application and the caveats of the costs.</summary>
    public JsonObject AddTo(JsonObject document)
    {
        ArgumentNullException.ThrowIfNull(document);
        Application?.AddTo(document);
        if (_costs?.Software is not null)
            document[SoftwareField] = new JsonObject { ["software"] = _costs.Software, ["text"] = _costs.Text };
        if (_costs?.FailedCheck is not null)
            document[CheckField] = _costs.FailedCheck;
        if (_others.FirstOrDefault(caveat => caveat.Name == GuessName) is { } guess)
            document[GuessField] = guess.Text;
        return document;
    }

    /// <summary>For a comparison. If the two sides differ, each caveat names its side.</summary>
    internal static Caveats Between(Caveats a, Caveats b)
    {
        static IEnumerable<Caveat> Named(string side, Caveats caveats) => caveats.All.Select(c => c with { Text = $"{side}: {c.Text}" });
        static string Logic(Caveats side) => side.Application is { } own ? $"ran {own}" : "names no application of its own";
        Caveats both = a.All.SequenceEqual(b.All) ? a : new Caveats(costs: null, [.. Named("A", a), .. Named("B", b)]);
        return a.Application == b.Application ? both : both.With(new Caveat("logic", $"A {Logic(a)}, and B {Logic(b)}."));
    }

    /// <summary>What a report is about. A failed check adds to the scope; only other software replaces it.</summary>
    /// <param name="ofOwnNode">The sentence for a report on this project's node.</param>
    internal string Scope(string ofOwnNode) => string.Join(' ', IsOfOtherSoftware ? Sentences : Sentences.Prepend(ofOwnNode));

    private static Caveat[] Guess(string? text) => text is null ? [] : [new Caveat(GuessName, text)];

    private static Caveat[] Records(string? text) => text is null ? [] : [new Caveat("records", text)];

    private static Caveat[] Scale(double slowdown, string meaning) =>
        slowdown == 1 ? [] : [new Caveat("scale", meaning) { Title = "This is a scale model." }];
}

/// <summary>Something that changes how a whole report must be read.</summary>
/// <param name="Name">Its name in a terminal, of at most 10 characters.</param>
/// <param name="Text">Whole sentences.</param>
public sealed record Caveat(string Name, string Text)
{
    /// <summary>A sentence in bold before the text, on a page and in Markdown; may be empty.</summary>
    public string Title { get; init; } = "";

    /// <summary>The caveat as a paragraph.</summary>
    internal Prose AsProse() => new(Text, ProseStyle.Warning) { Name = Title };
}
