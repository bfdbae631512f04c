using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Settings of a <see cref="ChildProcess"/>.</summary>
internal sealed record ChildProcessOptions
{
    /// <summary>Name of the process in messages: its only node, or its container.</summary>
    public required string Name { get; init; }

    /// <summary>The nodes that belong to it.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>Its container, which sizes the runtime; null for the smallest size.</summary>
    public Container? Container { get; init; }

    /// <summary>The number of cores that its runtime is told to start threads for; null for the cores of this machine.</summary>
    public int? Processors { get; init; }

    /// <summary>Whether the thread of the .NET compiler stays while it is idle. A new one would begin under the CPU quota of the thread
    /// that needs it.</summary>
    public bool KeepsCompiler { get; init; }

    /// <summary>The whole command that starts it.</summary>
    public required ProgramCommand Command { get; init; }

    /// <summary>File for its output.</summary>
    public required string LogFile { get; init; }

    /// <summary>How long a node may take to start.</summary>
    public required TimeSpan StartTimeout { get; init; }

    /// <summary>The memory limit of its container.</summary>
    public required ByteCount MemoryLimit { get; init; }

    /// <summary>Called after each launch, before any node starts.</summary>
    public required Action<Process> Launched { get; init; }

    /// <summary>Whether the system has killed a process of its container at the memory limit.</summary>
    public required Func<bool> WasKilledForMemory { get; init; }
}
