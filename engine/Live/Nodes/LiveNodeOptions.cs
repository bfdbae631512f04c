using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Settings of one live node.</summary>
public sealed record LiveNodeOptions
{
    /// <summary>The scenario.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>SHA-256 of the resolved scenario without its section <c>live</c>. Nodes only connect to nodes with the same
    /// digest.</summary>
    public required ReadOnlyMemory<byte> Digest { get; init; }

    /// <summary>The node.</summary>
    public required NodeId Node { get; init; }

    /// <summary>Folder for its log and state.</summary>
    public required string DataFolder { get; init; }

    /// <summary>Folder for a journal of what the node did, which reports are made from; null for none.</summary>
    public string? JournalFolder { get; init; }

    /// <summary>Whether the journal also keeps each message of the ordering protocol.</summary>
    public bool JournalsMessages { get; init; }

    /// <summary>Whether <see cref="LiveNode.Obey"/> can inject faults into the node. False outside of live runs.</summary>
    public bool TakesFaults { get; init; }

    /// <summary>File through which the processes of a machine share emulated bandwidths; null if only this process's nodes do.</summary>
    public string? BandwidthFile { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>OpenTelemetry collector for metrics and traces; null for none.</summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>Receives log lines.</summary>
    public Action<string> Log { get; init; } = _ => { };
}
