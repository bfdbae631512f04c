using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Checks;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds a fault from an entry of <c>faults</c>: passes its values to the definition of its kind.</summary>
internal sealed class FaultBuilder : IFaultFields
{
    private readonly KeyValues _fault;
    private readonly Deployment? _deployment;
    private readonly FaultChecks? _checks;

    private FaultBuilder(KeyValues fault, Deployment? deployment, FaultChecks? checks)
    {
        (_fault, _deployment, _checks) = (fault, deployment, checks);
    }

    /// <summary>Builds one fault.</summary>
    /// <param name="fault">The entry.</param>
    /// <param name="deployment">The nodes; null if the deployment has errors.</param>
    /// <param name="checks">Checks the values and receives the errors; null if the entry was checked before.</param>
    public static Fault Build(KeyValues fault, Deployment? deployment, FaultChecks? checks = null) =>
        FaultKeys.Kinds.First(k => VariantShape.Is(fault, k.Group)).Read(new FaultBuilder(fault, deployment, checks));

    /// <summary>The target that a name stands for. A host or region with the name <c>follower</c> keeps it.</summary>
    public static string TargetOf(string name, Deployment? deployment) =>
        name == "follower" && deployment?.Places.Contains(name) != true ? Fault.Follower : name;

    /// <inheritdoc/>
    public (Duration At, Duration? Every, Duration? Until) Times() => (At(), Optional(FaultKeys.Every), Optional(FaultKeys.Until));

    /// <inheritdoc/>
    public Duration At() => Optional(FaultKeys.At) ?? Optional(FaultKeys.From) ?? Duration.Zero;

    /// <inheritdoc/>
    public Duration For() => _fault.Get(FaultKeys.For);

    /// <inheritdoc/>
    public string Target(string key, string meaning) => Target(key, hitsGateways: false);

    /// <inheritdoc/>
    public string TargetWithGateways(string key, string meaning) => Target(key, hitsGateways: true);

    /// <inheritdoc/>
    public string Member(string key, string meaning) => TargetOf(_fault.Get(KeyOf<string>(key)), _deployment);

    /// <inheritdoc/>
    public string Validator(string key, string meaning)
    {
        _checks?.Validator(_fault, KeyOf<string>(key));
        return TargetOf(_fault.Get(KeyOf<string>(key)), _deployment);
    }

    /// <inheritdoc/>
    public IReadOnlyList<IReadOnlyList<string>> Groups(string key, string meaning)
    {
        IReadOnlyList<ListItem<IReadOnlyList<ListItem<string>>>> groups =
            _fault.Get(KeyOf<IReadOnlyList<ListItem<IReadOnlyList<ListItem<string>>>>>(key));
        _checks?.Groups(groups);
        return [.. groups.Select(g => (IReadOnlyList<string>)[.. g.Value.Select(m => TargetOf(m.Value, _deployment))])];
    }

    /// <inheritdoc/>
    public (string From, string To) Link(string key, string meaning)
    {
        KeyValues link = _fault.Get(KeyOf<KeyValues>(key));
        _checks?.Link(link);
        return (TargetOf(link.Get(FaultKeys.LinkFrom), _deployment), TargetOf(link.Get(FaultKeys.LinkTo), _deployment));
    }

    /// <inheritdoc/>
    public Duration? Time(string key, string meaning, string otherwise) => Optional(KeyOf<Duration>(key));

    /// <inheritdoc/>
    public Duration? Latency(string key, string meaning, string otherwise) => Optional(KeyOf<Duration>(key));

    /// <inheritdoc/>
    public double? Probability(string key, string meaning, string otherwise) => Optional(KeyOf<double>(key));

    /// <inheritdoc/>
    public double? Speed(string key, string meaning, string example) => Optional(KeyOf<double>(key));

    /// <inheritdoc/>
    public double? Factor(string key, string meaning, double min, double max) => Optional(KeyOf<double>(key));

    /// <inheritdoc/>
    public ByteCount Size(string key, string meaning) => _fault.Get(KeyOf<ByteCount>(key));

    /// <inheritdoc/>
    public Bandwidth? Bandwidth(string key, string meaning, string otherwise) => Optional(KeyOf<Bandwidth>(key));

    /// <inheritdoc/>
    public int Times(string key, string meaning) => _fault.Get(KeyOf<int>(key));

    /// <inheritdoc/>
    public bool Flag(string key, string meaning) => _fault.Get(KeyOf<bool>(key));

    /// <inheritdoc/>
    public T Choice<T>(string key, string meaning, T standard)
        where T : struct, Enum => _fault.Get(KeyOf<T>(key));

    /// <inheritdoc/>
    public T? Option<T>(string key, string meaning)
        where T : struct, Enum => Optional(KeyOf<T>(key));

    /// <inheritdoc/>
    public void Refuse(string key, string message) => _checks?.Add(_fault, _fault.Group.Keys.First(k => k.Name == key), message);

    private string Target(string key, bool hitsGateways)
    {
        _checks?.Target(_fault, KeyOf<string>(key), hitsGateways);
        return TargetOf(_fault.Get(KeyOf<string>(key)), _deployment);
    }

    private Key<T> KeyOf<T>(string name) => (Key<T>)_fault.Group.Keys.First(k => k.Name == name);

    private T? Optional<T>(Key<T> key)
        where T : struct => _fault.TryGet(key, out T value) ? value : null;
}
