using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Testbed;

/// <summary>Settings of a live run.</summary>
public sealed record LiveRunOptions
{
    /// <summary>The scenario, with the addresses to use.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>File with the resolved scenario, for the processes of the nodes.</summary>
    public required string ScenarioFile { get; init; }

    /// <summary>SHA-256 of the resolved scenario without its section <c>live</c>.</summary>
    public required ReadOnlyMemory<byte> Digest { get; init; }

    /// <summary>Version and machine, for the result.</summary>
    public required RunIdentity Identity { get; init; }

    /// <summary>Folder for the data, journals and output of the nodes. It must be on the disk that is measured.</summary>
    public required string WorkFolder { get; init; }

    /// <summary>Whether the folder stays if this process is killed.</summary>
    public bool KeepsFolder { get; init; }

    /// <summary>Command that starts a process for nodes; null to run all nodes in this process.</summary>
    public ProgramCommand? Command { get; init; }

    /// <summary>The hosts of a cluster, which together have all nodes; null to run them on this machine.</summary>
    public IReadOnlyList<IRunHost>? Hosts { get; init; }

    /// <summary>The services that must be usable before a node starts. A pilot checks the database of the run that follows it.</summary>
    public LiveServices RequiredServices { get; init; } = LiveServices.None;

    /// <summary>The validator that is to lead when the load starts; none to leave that to the election.</summary>
    public NodeId FirstLeader { get; init; }

    /// <summary>Time without load before the load starts, to measure what idle nodes use.</summary>
    public Duration IdleTime { get; init; }

    /// <summary>Called every few milliseconds while the load goes on, and after each second of it with its figures; null for
    /// none.</summary>
    public Action<RunProgress>? Progress { get; init; }

    /// <summary>Called once, when the cluster has a leader and before the load starts. The run waits for it. Null for none.</summary>
    public Func<AddressBook, CancellationToken, Task>? WhileRunning { get; init; }

    /// <summary>Receives the events of all nodes when the run is over; null for none.</summary>
    public IEventLog? Events { get; init; }

    /// <summary>Whether nodes also keep each message of the ordering protocol in their journals.</summary>
    public bool JournalsMessages { get; init; }

    /// <summary>Receives log lines.</summary>
    public Action<string> Log { get; init; } = _ => { };
}
