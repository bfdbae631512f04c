using Aurigraph.Experiment;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.Live.Nodes;

/// <summary>Settings of the live nodes of one process.</summary>
public sealed record NodeHostOptions
{
    /// <summary>The scenario.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>Digest of the settings that must be equal in a network. Nodes only connect to nodes with the same digest.</summary>
    public required ReadOnlyMemory<byte> Digest { get; init; }

    /// <summary>The nodes that may run in the process; at least one.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>Returns the folder for the log and state of a node.</summary>
    public required Func<NodeId, string> DataFolder { get; init; }

    /// <summary>Returns the folder for a journal of what a node did, which reports are made from; null for no journals.</summary>
    public Func<NodeId, string>? JournalFolder { get; init; }

    /// <summary>Whether journals also keep each message of the ordering protocol.</summary>
    public bool JournalsMessages { get; init; }

    /// <summary>Whether <see cref="NodeHost.Obey"/> can inject faults into the nodes. False outside of live runs.</summary>
    public bool TakesFaults { get; init; }

    /// <summary>File through which the processes of a machine share emulated bandwidths; null if only this process's nodes do.</summary>
    public string? BandwidthFile { get; init; }

    /// <summary>Whether the process runs nothing but these nodes. They then follow its memory limit, and limit its managed heap.</summary>
    public bool OwnsProcess { get; init; }

    /// <summary>Whether all processes of the network end together, as those of a live run do. They then do not take leave of each other,
    /// which would wait for members that have gone.</summary>
    public bool EndsWithNetwork { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>OpenTelemetry collector for metrics and traces; null for none.</summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>Called, from any thread, when a node cannot continue. The node is silent from then on, and should be stopped.</summary>
    public Action<NodeId, Exception> Broken { get; init; } = (_, _) => { };

    /// <summary>The log of the nodes. The caller disposes of it after the nodes.</summary>
    public ILoggerFactory Logs { get; init; } = NullLoggerFactory.Instance;
}
