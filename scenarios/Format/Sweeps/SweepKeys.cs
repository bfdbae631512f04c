using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Sweeps;

/// <summary>Keys of sweep files.</summary>
internal static class SweepKeys
{
    /// <summary>Name and version of the file format.</summary>
    public const string FormatName = "aurigraph.sim/sweep/1";

    private const int SamplesMax = 100_000;
    private const int FiguresMax = 12;

    public static readonly Key<string> Schema = new("schema", TextShape.Exactly(FormatName), "Name and version of the format.")
    {
        IsRequired = true,
    };

    public static readonly Key<string> Name = new("name", TextShape.Name, "Name of the sweep and of its output folder.")
    {
        IsRequired = true,
    };

    public static readonly Key<string> Description = new("description", TextShape.Free, "Free text.");

    public static readonly Key<string> Scenario = new("scenario", TextShape.File,
        "Path of a scenario, relative to this file, or its name in the catalog.") { IsRequired = true };

    public static readonly Key<SourceNode> Vary = new("vary", new VariationShape(), "Keys of the scenario and the values that they take.");

    public static readonly Key<int> Samples = new("samples", Quantities.Integer.Between(2, SamplesMax),
        "Number of combinations to draw from the ranges under `vary`, as a Latin hypercube.");

    public static readonly Key<IReadOnlyList<ulong>> Seeds = new("seeds", new SeedsShape(), "Seeds to run each combination with.")
    {
        DefaultNote = "the seed of the scenario",
    };

    public static readonly Key<IReadOnlyList<ListItem<string>>> Figures = new("figures",
        new ListShape<string>(TextShape.Free, 1, FiguresMax), "Metrics to show on the page.")
        { Default = "[throughput.committedTps, finality.p95]" };

    public static readonly Key<IReadOnlyList<ListItem<string>>> Pareto = new("pareto", new ListShape<string>(TextShape.Free, 2, 2),
        "The two metrics to trade off, each optionally after `max` or `min`.") { Default = "[throughput.committedTps, finality.p95]" };

    public static readonly GroupShape Root =
        new("a sweep", Schema, Name, Description, Scenario, Vary, Samples, Seeds, Figures, Pareto) { IsApart = true };
}
