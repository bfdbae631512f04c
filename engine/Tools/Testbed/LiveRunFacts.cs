using Aurigraph.Measurement;
using Aurigraph.Testbed.Emulation;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed;

/// <summary>Facts about a live run that are not in its journals.</summary>
internal sealed record LiveRunFacts
{
    /// <summary>Whether the run was ended early.</summary>
    public required bool Partial { get; init; }

    /// <summary>Duration of the run in seconds.</summary>
    public required double WallSeconds { get; init; }

    /// <summary>Number of times that nodes were started again.</summary>
    public required int Restarts { get; init; }

    /// <summary>Mean time that nodes needed to start after a fault; null if none started.</summary>
    public double? StartupMs { get; init; }

    /// <summary>The faults that fired.</summary>
    public required IReadOnlyList<FaultSpan> Faults { get; init; }

    /// <summary>Result of comparing the acknowledged transactions with the logs by batch.</summary>
    public required AuditResult Audit { get; init; }

    /// <summary>Transactions that are in the log, but whose acknowledgement was lost when their business node died.</summary>
    public required long CommittedUnacknowledged { get; init; }

    /// <summary>Transactions that were acknowledged as final and are missing from the logs.</summary>
    public required long Lost { get; init; }

    /// <summary>Time for which each container was throttled because it had used up its CPU limit, in milliseconds.</summary>
    public required IReadOnlyDictionary<string, double> ThrottledMs { get; init; }

    /// <summary>Number of processes killed in each container because it ran out of memory.</summary>
    public required IReadOnlyDictionary<string, long> MemoryKills { get; init; }

    /// <summary>The speed of the slowest machine; null if it was not sampled in the window.</summary>
    public MachineSpeed? Speed { get; init; }

    /// <summary>What the emulation of hardware did; null without one.</summary>
    public EmulationFacts? Emulation { get; init; }

    /// <summary>Warnings for the report.</summary>
    public required IReadOnlyList<Warning> Warnings { get; init; }
}
