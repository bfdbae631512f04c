using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.World;

/// <summary>The parts that all nodes of a world share.</summary>
internal sealed record WorldParts(
    Kernel Kernel,
    VirtualActorSystem Actors,
    VirtualNetwork Network,
    ExperimentDefinition Experiment,
    Recorder Recorder,
    Func<IClientPort?> Clients)
{
    /// <summary>The load driver, if it shares a host with nodes.</summary>
    public SimulatedDriver? Driver { get; init; }

    /// <summary>The bodies on the disks of validators.</summary>
    public StoredBodies Bodies { get; } = new();
}
