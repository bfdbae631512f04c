using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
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
    /// <summary>Records compare lists by reference.</summary>
    private static readonly NodeId[] NoNodes = [];

    private readonly Dictionary<(Container Settings, int Nodes), ProcessBudget> _budgets = [];

    /// <summary>The load driver, if it shares a host with nodes.</summary>
    public SimulatedDriver? Driver { get; init; }

    /// <summary>What clients cost; null unless they use a public protocol.</summary>
    public ClientTraffic? Traffic { get; } = ClientTraffic.Of(Experiment);

    /// <summary>The gateways before the admitting nodes.</summary>
    public required SimulatedGateways Gateways { get; init; }

    /// <summary>What the world has in addition in full detail; null otherwise.</summary>
    public FullDetail? Full { get; init; }

    /// <summary>Keeps the lanes between nodes; null if they run none of the <see cref="Node.PeerProtocols"/>.</summary>
    public LaneKeeper? Lanes { get; init; }

    /// <summary>The bodies on the disks of validators.</summary>
    public StoredBodies Bodies { get; } = new();

    /// <inheritdoc cref="BatchTimes.Of"/>
    public BatchTimes? BatchTimes { get; } = BatchTimes.Of(Experiment);

    /// <summary>The budget of each process of a container. It takes a pass over the deployment, so equal containers share one.</summary>
    public ProcessBudget BudgetOf(Container container)
    {
        (Container, int) kind = (container with { Id = "", Nodes = NoNodes }, container.Nodes.Count);
        return _budgets.TryGetValue(kind, out ProcessBudget? known) ? known
            : _budgets[kind] = ProcessBudget.Of(Experiment, ProcessBudget.ProcessesOf(container).First());
    }
}
