namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Something that happens to all nodes of a network.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="IsAtStart">Whether calls count from the start of the nodes, and not from when they serve.</param>
/// <param name="Aim">The call at which it happens. A reboot needs none.</param>
/// <param name="Early">What reaches the disks just before a power cut.</param>
internal sealed record Mishap(MishapKind Kind, bool IsAtStart, CallAim Aim, EarlyWrites Early);

/// <summary>What can happen.</summary>
internal enum MishapKind
{
    /// <summary>The disks lose all that is not durable.</summary>
    PowerCut,

    /// <summary>The process dies. The page cache keeps what it wrote.</summary>
    Kill,

    /// <summary>One call reports an error, and has no effect.</summary>
    FailedCall,

    /// <summary>The storage under the disks is full for a while. The kernel takes pages that it failed to write for written.</summary>
    FullStorage,

    /// <summary>The nodes stop in order, and the disks are mounted again.</summary>
    Reboot,
}

/// <summary>What the kernel writes although nobody has synced it.</summary>
internal enum EarlyWrites
{
    Nothing,

    /// <summary>The contents of files, without their names and sizes.</summary>
    Contents,

    /// <summary>Names and sizes, without contents.</summary>
    Names,
}
