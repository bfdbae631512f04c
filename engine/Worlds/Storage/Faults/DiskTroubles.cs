namespace Aurigraph.Storage.Faults;

/// <summary>What is wrong with a disk.</summary>
[Flags]
public enum DiskTroubles
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>Writes fail because no space is left.</summary>
    Full = 1,

    /// <summary>Reads fail.</summary>
    Unreadable = 2,

    /// <summary>No request completes.</summary>
    Hangs = 4,
}
