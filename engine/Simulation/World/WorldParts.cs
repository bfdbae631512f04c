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
    private readonly Dictionary<Container, ProcessBudget> _budgets = [];

    /// <summary>The load driver, if it shares a host with nodes.</summary>
    public SimulatedDriver? Driver { get; init; }

    /// <summary>The bodies on the disks of validators.</summary>
    public StoredBodies Bodies { get; } = new();

    /// <summary>The budget of each process of a container. It takes a pass over the deployment, so it is computed once.</summary>
    public ProcessBudget BudgetOf(Container container) => _budgets.TryGetValue(container, out ProcessBudget? known) ? known
        : _budgets[container] = ProcessBudget.Of(Experiment, ProcessBudget.ProcessesOf(container).First());
}
