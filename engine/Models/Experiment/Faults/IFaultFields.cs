using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>
/// The fields of a fault in a scenario file, as the definition of its kind reads them.
/// <para>Reading a field also declares its key. The scenario format reads each kind once with placeholder values to collect the keys for
/// parsing, JSON Schema and documentation. A definition must therefore always read the same fields in the same order. The first field
/// after the times is the key that names the kind.</para>
/// </summary>
public interface IFaultFields
{
    /// <summary>When the fault fires: once at <c>at</c>, or repeatedly with <c>from</c>, <c>every</c> and <c>until</c>.</summary>
    (Duration At, Duration? Every, Duration? Until) Times();

    /// <summary>When a fault fires that cannot be repeated: <c>at</c>.</summary>
    Duration At();

    /// <summary>How long the fault lasts: <c>for</c>.</summary>
    Duration For();

    /// <summary>An existing node, container, host or region, or a target that <see cref="Fault.IsRole"/>.</summary>
    string Target(string key, string meaning);

    /// <summary>The same for a fault that also hits gateways. The target may be a place that has only a gateway.</summary>
    string TargetWithGateways(string key, string meaning) => Target(key, meaning);

    /// <summary>A validator that joins or leaves, or a role if it leaves. <c>MemberChecks</c> in the scenario format checks it together
    /// with all other changes of members, so it must know each kind with such a field.</summary>
    string Member(string key, string meaning);

    /// <summary>An existing validator, or <see cref="Fault.Follower"/>.</summary>
    string Validator(string key, string meaning);

    /// <summary>Two or more groups of targets that do not overlap. "rest" stands for all nodes in no other group.</summary>
    IReadOnlyList<IReadOnlyList<string>> Groups(string key, string meaning);

    /// <summary>Two targets with a path between them, with the keys <c>from</c> and <c>to</c>.</summary>
    (string From, string To) Link(string key, string meaning);

    /// <summary>An optional positive duration.</summary>
    /// <param name="key">Name of the key.</param>
    /// <param name="meaning">Description for documentation and JSON Schema.</param>
    /// <param name="otherwise">What applies without the key, for the documentation.</param>
    Duration? Time(string key, string meaning, string otherwise);

    /// <summary>An optional error of the time of day; positive. It has an effect only in full detail.</summary>
    Duration? DateError(string key, string meaning) => Time(key, meaning, "none");

    /// <summary>An optional latency.</summary>
    Duration? Latency(string key, string meaning, string otherwise);

    /// <summary>An optional probability in [0, 1).</summary>
    double? Probability(string key, string meaning, string otherwise);

    /// <summary>An optional part of full speed in (0, 1].</summary>
    /// <param name="key">Name of the key.</param>
    /// <param name="meaning">Description for documentation and JSON Schema.</param>
    /// <param name="example">A typical value for error messages.</param>
    double? Speed(string key, string meaning, string example);

    /// <summary>An optional factor.</summary>
    /// <param name="key">Name of the key.</param>
    /// <param name="meaning">Description for documentation and JSON Schema.</param>
    /// <param name="min">Smallest valid value.</param>
    /// <param name="max">Largest valid value.</param>
    double? Factor(string key, string meaning, double min, double max);

    /// <summary>An amount of memory.</summary>
    ByteCount Size(string key, string meaning);

    /// <summary>An optional network bandwidth.</summary>
    Bandwidth? Bandwidth(string key, string meaning, string otherwise);

    /// <summary>A number of repetitions; 1 by default.</summary>
    int Times(string key, string meaning);

    /// <summary>Whether something applies; false by default.</summary>
    bool Flag(string key, string meaning);

    /// <summary>The same for a step that an operator takes on purpose, and that is therefore never drawn at random.</summary>
    bool Planned(string key, string meaning) => Flag(key, meaning);

    /// <summary>One of the values of an enumeration, in lower case.</summary>
    /// <param name="key">Name of the key.</param>
    /// <param name="meaning">Description for documentation and JSON Schema.</param>
    /// <param name="standard">The default.</param>
    T Choice<T>(string key, string meaning, T standard)
        where T : struct, Enum;

    /// <summary>An optional value of an enumeration, in lower case. It is never drawn at random.</summary>
    T? Option<T>(string key, string meaning)
        where T : struct, Enum => null;

    /// <summary>Reports an error at a key that was read.</summary>
    void Refuse(string key, string message);
}
