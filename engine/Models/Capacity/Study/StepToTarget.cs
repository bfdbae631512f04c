using Aurigraph.Capacity.Planning;

namespace Aurigraph.Capacity.Study;

/// <summary>A design between the best settings and other hardware. Each step builds on the one before.</summary>
/// <param name="Kind">What the step changes.</param>
/// <param name="Design">The design. Its changes, and what it gives up, are relative to the user's scenario.</param>
public sealed record StepToTarget(StepKind Kind, BestSettings Design);

/// <summary>What a <see cref="StepToTarget"/> changes. All but the first are purchases.</summary>
public enum StepKind
{
    /// <summary>The same cores and memory, divided differently.</summary>
    Division,

    /// <summary>NVMe disks.</summary>
    Disks,

    /// <summary>Faster NICs.</summary>
    Network,

    /// <summary>Twice the cores.</summary>
    Cores,

    /// <summary>Twice the memory.</summary>
    Memory,
}
