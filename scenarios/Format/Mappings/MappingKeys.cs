using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Mappings;

/// <summary>Keys of mappings.</summary>
internal static class MappingKeys
{
    public static readonly Key<string> Query = new("query", TextShape.Words, "PromQL with series for each node.") { IsRequired = true };
    public static readonly Key<string> ValueUnit = new("unit", TextShape.Words, "Unit of the values.") { IsRequired = true };
    public static readonly Key<string> Count = new("count", TextShape.Words, "Counter of the timed events.") { IsRequired = true };
    public static readonly Key<NodeCombination> Combine = new("combine",
        new ChoiceShape<NodeCombination>(
            ("sum", NodeCombination.Sum), ("median", NodeCombination.Median), ("leader", NodeCombination.Leader)),
        "How the counters of the nodes give that of the network.");
    public static readonly Key<bool> Per = new("per", new ChoiceShape<bool>(("process", false), ("container", true)),
        "What the value of a node covers.");
    public static readonly Key<bool> From = new("from", new ChoiceShape<bool>(("arrival", false), ("admission", true)),
        "When the timer of a transaction starts.");

    /// <summary>The key of each figure, with the units that it takes.</summary>
    public static readonly IReadOnlyList<(MappedFigure Figure, Key<KeyValues> Key, string[] Units)> Figures =
    [
        (MappedFigure.Transactions, Entry("transactions", Combine), [QueryUnits.Count]),
        (MappedFigure.Batches, Entry("batches", Combine), [QueryUnits.Count]),
        (MappedFigure.TransactionBytes, Entry("transactionBytes", Combine), QueryUnits.Sizes),
        (MappedFigure.SentBytes, Entry("sentBytes"), QueryUnits.Sizes),
        (MappedFigure.Messages, Entry("messages"), [QueryUnits.Count]),
        (MappedFigure.Cpu, Entry("cpu", Per), [.. QueryUnits.Times, MappedQuery.Cores]),
        (MappedFigure.Memory, Entry("memory", Per), QueryUnits.Sizes),
        (MappedFigure.Finality, Entry("finality", Count, From), QueryUnits.Times),
        (MappedFigure.Sync, Entry("sync", Count), QueryUnits.Times),
        (MappedFigure.RoundTrip, Entry("roundTrip", Count), QueryUnits.Times),
        (MappedFigure.Leader, Entry("leader"), [QueryUnits.Flag]),
        (MappedFigure.Elections, Entry("elections"), [QueryUnits.Count]),
        (MappedFigure.Started, Entry("started"), QueryUnits.Times),
    ];

    public static readonly Key<string> Schema = new("schema", TextShape.Exactly("aurigraph.sim/mapping/1"), "Format of the file.");
    public static readonly Key<string> Base = new("base", TextShape.Name, "Mapping of the catalog that gives the keys left out.");
    public static readonly Key<string> Software = new("software", TextShape.Words, "Name of the software.");
    public static readonly Key<IReadOnlyList<ListItem<string>>> DescribedBy = new("describedBy",
        new ListShape<string>(TextShape.Words, 0, 100), "Overrides that describe how the software works.");
    public static readonly Key<Duration> Settle = new("settle", Quantities.Time, "Time after a start that is not fitted.")
    {
        Default = "30s",
    };
    public static readonly Key<string> Nodes = new("nodes", TextShape.Words, "Selector of the nodes.") { IsRequired = true };
    public static readonly Key<string> NodeLabel = new("nodeLabel", TextShape.Words, "Label that names a node wherever it runs.");
    public static readonly GroupShape Root =
        new("a mapping", [Nodes, NodeLabel, Schema, Base, Software, DescribedBy, Settle, .. Figures.Select(f => f.Key)]) { IsApart = true };

    private static Key<KeyValues> Entry(string name, params Key[] more) =>
        new(name, new GroupShape("an entry", [Query, ValueUnit, .. more]) { IsApart = true }, "Its query and unit.")
        {
            IsRequired = name is "transactions" or "cpu",
        };
}
