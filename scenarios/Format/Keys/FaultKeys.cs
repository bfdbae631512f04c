using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the entries in <c>faults</c>. Those that only one kind has are declared by its definition, see
/// <see cref="FaultKinds"/>.</summary>
internal static class FaultKeys
{
    public static readonly Key<Duration> At = new("at", Quantities.Time,
        "When the fault fires. For a fault that fires repeatedly, use `from`, `every` and `until` instead.");
    public static readonly Key<Duration> From = new("from", Quantities.Time, "When a repeated fault fires first.");
    public static readonly Key<Duration> Every = new("every", Quantities.Time.Positive(), "Time from one firing to the next.");
    public static readonly Key<Duration> Until = new("until", Quantities.Time.Positive(),
        "The fault no longer fires at or after this time.") { DefaultNote = "the end of the run" };
    /// <summary>Keys for the time of a fault. All kinds except joining and leaving have them.</summary>
    public static readonly IReadOnlyList<Key> Times = [At, From, Every, Until];

    public static readonly Key<Duration> For = new("for", Quantities.Time.Positive(), "How long the fault lasts.") { IsRequired = true };

    public static readonly Key<string> LinkFrom = new("from", TextShape.Target,
        "Node, container, host, region, `leader` or `follower` at one end.") { IsRequired = true };
    public static readonly Key<string> LinkTo = new("to", TextShape.Target,
        "The other end. The same region at both ends stands for the network within it.") { IsRequired = true };

    /// <summary>The kinds with their groups of keys.</summary>
    public static readonly IReadOnlyList<(GroupShape Group, Func<IFaultFields, Fault> Read)> Kinds =
        [.. FaultKinds.All.Select(read => (FaultKeyCollector.GroupOf(read), read))];

    /// <summary>The names of the kinds. Each is the key that names the target.</summary>
    public static readonly IReadOnlyList<string> Names = [.. Kinds.Select(k => k.Group.Keys.First(key => !Times.Contains(key)).Name)];

    public static readonly VariantShape Shape = new("a fault", null, [.. Names.Zip(Kinds, (name, kind) => (name, kind.Group))]);

    /// <summary>What reads the kind with a name.</summary>
    public static Func<IFaultFields, Fault> ReaderOf(string name) => Kinds[Names.ToList().IndexOf(name)].Read;
}
