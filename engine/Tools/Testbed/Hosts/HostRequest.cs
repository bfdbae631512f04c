using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>All that a coordinator can ask of a worker. No request names a program or a path to write to. A worker begins them in order.
/// Those for a run mirror <see cref="Aurigraph.Testbed.Hosts.IRunHost"/>.</summary>
internal abstract record HostRequest : HostMessage
{
    /// <summary>Asks for the machine.</summary>
    internal sealed record Describe : HostRequest;

    /// <summary>Makes a folder for a run, and finds or checks its ports. The result is a <see cref="HostPlace"/>.</summary>
    /// <param name="Address">The address that the scenario states for the host; null for none.</param>
    /// <param name="Ports">How many consecutive ports to find.</param>
    /// <param name="Stated">Ports that the scenario states.</param>
    internal sealed record Open(string? Address, int Ports, int[] Stated) : HostRequest;

    /// <summary>Ends all nodes of the run, and deletes its folder unless it is to be kept.</summary>
    internal sealed record Close(bool KeepsFolder) : HostRequest;

    /// <summary>Answers probes that begin with a token, on a port of the run, until the next request that is no probe.</summary>
    internal sealed record AwaitProbes(int Port, byte[] Token) : HostRequest;

    /// <summary>Measures the way to another host.</summary>
    internal sealed record Probe(string Address, int Port, byte[] Token, bool WithBandwidth) : HostRequest;

    /// <summary>Does an <see cref="IHostJob{TResult}"/>.</summary>
    /// <param name="Kind">Name of its type.</param>
    /// <param name="Job">The job as JSON.</param>
    internal sealed record Measure(string Kind, string Job) : HostRequest;

    /// <summary>Prepares the containers of the host.</summary>
    /// <param name="Experiment">The experiment, with the addresses of all nodes.</param>
    /// <param name="Yaml">The scenario for the processes of the nodes; null to run them in the worker's process.</param>
    /// <param name="Digest">That of the scenario.</param>
    /// <param name="Secret">The secret that was drawn for the run; null if the scenario has credentials.</param>
    /// <param name="Containers">The positions of the host's containers in the deployment.</param>
    /// <param name="KeepsFolder">Whether the folder stays if the worker is killed.</param>
    /// <param name="JournalsMessages">Whether journals keep each message of the ordering protocol.</param>
    /// <param name="RequiredServices">The services that must be usable from the host, if its nodes are among their users.</param>
    internal sealed record Prepare(ExperimentDefinition Experiment, string? Yaml, byte[] Digest, string? Secret, int[] Containers,
        bool KeepsFolder, bool JournalsMessages, LiveServices RequiredServices) : HostRequest;

    internal sealed record StartNode(NodeId Node, int Life) : HostRequest;

    internal sealed record Order(NodeId Node, string Line) : HostRequest;

    internal sealed record Pause(int Number, NodeId[] Nodes) : HostRequest;

    internal sealed record Resume(int Number) : HostRequest;

    internal sealed record Kill(NodeId[] Nodes) : HostRequest;

    internal sealed record StopNodes : HostRequest;

    internal sealed record ChangeDisk(NodeId Node, DiskAfterCrash Disk) : HostRequest;

    internal sealed record ConnectDriver : HostRequest;

    internal sealed record StartLoad(VirtualTime Start) : HostRequest;

    internal sealed record EndLoad(bool SubmitsRest) : HostRequest;

    internal sealed record DisconnectDriver : HostRequest;

    internal sealed record Limits : HostRequest;

    internal sealed record Survey(NodeId[] Nodes) : HostRequest;

    internal sealed record Count(NodeId Holder, LogIndex UpTo, (ulong First, long Count)[] Acknowledged) : HostRequest;
}

/// <summary>Where a run is on a worker.</summary>
/// <param name="Address">The IP address that its nodes listen on.</param>
/// <param name="FirstPort">The first of the ports that were found.</param>
/// <param name="Folder">Its folder.</param>
internal sealed record HostPlace(string Address, int FirstPort, string Folder);
