using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Collects the keys of one kind of fault: its definition reads placeholder values, and each field that it reads becomes a
/// key.</summary>
internal sealed class FaultKeyCollector : IFaultFields
{
    private readonly List<Key> _keys = [];

    /// <summary>The group of keys of a kind.</summary>
    public static GroupShape GroupOf(Func<IFaultFields, Fault> read)
    {
        FaultKeyCollector collector = new();
        read(collector);
        return new GroupShape("a fault", [.. collector._keys]) { Flow = true };
    }

    /// <inheritdoc/>
    public (Duration At, Duration? Every, Duration? Until) Times()
    {
        _keys.AddRange(FaultKeys.Times);
        return (Duration.Zero, null, null);
    }

    /// <inheritdoc/>
    public Duration At() => Add(FaultKeys.At, Duration.Zero);

    /// <inheritdoc/>
    public Duration For() => Add(FaultKeys.For, Duration.FromSeconds(1));

    /// <inheritdoc/>
    public string Target(string key, string meaning) =>
        Add(new Key<string>(key, TextShape.Target, meaning) { IsRequired = true }, "validator-1");

    /// <inheritdoc/>
    public string Member(string key, string meaning) =>
        Add(new Key<string>(key, TextShape.Node, meaning) { IsRequired = true }, "validator-1");

    /// <inheritdoc/>
    public string Validator(string key, string meaning) =>
        Add(new Key<string>(key, TextShape.Node, meaning) { IsRequired = true }, "validator-1");

    /// <inheritdoc/>
    public IReadOnlyList<IReadOnlyList<string>> Groups(string key, string meaning) =>
        Add(new Key<IReadOnlyList<ListItem<IReadOnlyList<ListItem<string>>>>>(key,
            new ListShape<IReadOnlyList<ListItem<string>>>(new ListShape<string>(TextShape.Target, 1, 2_000), 2, 100), meaning)
            { IsRequired = true }, (IReadOnlyList<IReadOnlyList<string>>)[["validator-1"], ["rest"]]);

    /// <inheritdoc/>
    public (string From, string To) Link(string key, string meaning) =>
        Add(new Key<KeyValues>(key, new GroupShape("a link", FaultKeys.LinkFrom, FaultKeys.LinkTo) { Flow = true }, meaning)
            { IsRequired = true }, ("validator-1", "validator-2"));

    /// <inheritdoc/>
    public Duration? Time(string key, string meaning, string otherwise) =>
        Add(new Key<Duration>(key, Quantities.Time.Positive(), meaning) { DefaultNote = otherwise }, (Duration?)null);

    /// <inheritdoc/>
    public Duration? Latency(string key, string meaning, string otherwise) =>
        Add(new Key<Duration>(key, Quantities.Latency, meaning) { DefaultNote = otherwise }, (Duration?)null);

    /// <inheritdoc/>
    public double? Probability(string key, string meaning, string otherwise) =>
        Add(new Key<double>(key, Quantities.Probability.Below(1), meaning) { DefaultNote = otherwise }, (double?)null);

    /// <inheritdoc/>
    public double? Speed(string key, string meaning, string example) =>
        Add(new Key<double>(key, Quantities.Probability.Positive().Named($"a part of full speed such as `{example}`"), meaning)
            { DefaultNote = "1" }, (double?)null);

    /// <inheritdoc/>
    public double? Factor(string key, string meaning, double min, double max) =>
        Add(new Key<double>(key, Quantities.Number.Between(min, max), meaning) { DefaultNote = "1" }, (double?)null);

    /// <inheritdoc/>
    public ByteCount Size(string key, string meaning) =>
        Add(new Key<ByteCount>(key, Quantities.Size.Positive(), meaning) { IsRequired = true }, new ByteCount(1));

    /// <inheritdoc/>
    public Bandwidth? Bandwidth(string key, string meaning, string otherwise) =>
        Add(new Key<Bandwidth>(key, Quantities.NetworkBandwidth, meaning) { DefaultNote = otherwise }, (Bandwidth?)null);

    /// <inheritdoc/>
    public int Times(string key, string meaning) => Add(new Key<int>(key, Quantities.Integer.Between(1, 10), meaning) { Default = "1" }, 1);

    /// <inheritdoc/>
    public bool Flag(string key, string meaning) => Add(new Key<bool>(key, new SwitchShape(), meaning) { Default = "false" }, false);

    /// <inheritdoc/>
    public T Choice<T>(string key, string meaning, T standard)
        where T : struct, Enum => Add(new Key<T>(key, ShapeOf<T>(), meaning) { Default = Word(standard) }, standard);

    /// <inheritdoc/>
    public T? Option<T>(string key, string meaning)
        where T : struct, Enum => Add(new Key<T>(key, ShapeOf<T>(), meaning) { DefaultNote = "none" }, (T?)null);

    /// <inheritdoc/>
    public void Refuse(string key, string message)
    {
        // Placeholder values are not errors.
    }

    private static ChoiceShape<T> ShapeOf<T>()
        where T : struct, Enum => new([.. Enum.GetValues<T>().Select(value => (Word(value), value))]);

    private static string Word(Enum value) => value.ToString().ToLowerInvariant();

    private T Add<T>(Key key, T placeholder)
    {
        _keys.Add(key);
        return placeholder;
    }
}
