namespace Aurigraph.Units;

/// <summary>Says how much a field of a node may hold while its network has nothing to do. At the end of each seed, <c>fuzz</c> requires
/// every list, queue, set and dictionary to be empty unless it has this attribute or is keyed by nodes, so that it finds leaks. It looks at
/// a counter, an array or a single object only if that has the attribute.</summary>
/// <param name="most">The largest count, length or value; not negative.</param>
[AttributeUsage(AttributeTargets.Field)]
public sealed class KeptAtRestAttribute(int most = int.MaxValue) : Attribute
{
    /// <summary>The largest count, length or value. By default there is none, because a seed is too short to reach the field's
    /// bound.</summary>
    public int Most => most;

    /// <summary>Whether the field may hold one more item for each entry of the node's log.</summary>
    public bool PerEntry { get; init; }

    /// <summary>The name of a property of the same object that says how many more items the field may hold; null if there is
    /// none.</summary>
    public string? Plus { get; init; }
}
