using Aurigraph.Applications.Mixes;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the part of a cost table that has the CPU times of a user's application.</summary>
internal static class ApplicationCostKeys
{
    private const string FromBase = "none, unless in `base`";

    public static readonly Key<string> Name = new("name", TextShape.Name, "Application that was timed.") { DefaultNote = FromBase };

    public static readonly Key<int> Version = new("version", new PlainShape<int>(Quantities.Integer.Positive()),
        "Version that was timed. For any other version, results call the times a guess.") { DefaultNote = FromBase };

    public static readonly StatedShape<double> FactorShape = new(Quantities.Number.AtMost(1_000).Positive());

    public static readonly Key<Stated<double>> Factor = new("factor", FactorShape,
        "Multiplies the times of all kinds, and states their common uncertainty.") { DefaultNote = "from `base`, else 1" };

    public static readonly Key<string> KindName = new("name", TextShape.Name, "Name of the kind.") { IsRequired = true };

    public static readonly Key<double> Cpu = new("cpu", new PlainShape<double>(Quantities.Cost),
        "Mean CPU time to execute a transaction of this kind.") { IsRequired = true };

    public static readonly Key<double> Declined = new("declined", Quantities.Probability,
        "Share of this kind that had no effect in the sample. With 100%, results call the time a guess.") { DefaultNote = "0%" };

    public static readonly GroupShape Kind = new("a kind of transaction", KindName, Cpu, Declined) { Flow = true };

    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Kinds = new("kinds",
        new ListShape<KeyValues>(Kind, 1, TransactionMix.KindsMax), "Kinds of transactions that were timed.") { DefaultNote = FromBase };

    public static readonly GroupShape Group = new("the times of an application", Name, Version, Factor, Kinds);
}
