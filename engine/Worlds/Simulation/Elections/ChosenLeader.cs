using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>Makes the first leader hand over to the validator that the experiment names. It tries once, because each attempt of a
/// validator that cannot win would cost another election.</summary>
internal sealed class ChosenLeader : IKernelEvent
{
    private readonly SimulatedWorld _world;
    private NodeId _first;

    private ChosenLeader(SimulatedWorld world) => _world = world;

    /// <summary>Begins to wait for the first leader, if the experiment has chosen one.</summary>
    public static void Await(SimulatedWorld world)
    {
        if (!world.Experiment.Simulation.Leader.IsNone)
            world.Recorder.Leadership.LeaderFound += new ChosenLeader(world).OnLeaderFound;
    }

    /// <inheritdoc/>
    public void Fire(long argument) => _world.Find(_first).HandOver(_world.Experiment.Simulation.Leader);

    /// <summary>The leader is found inside the handler of a node, so the handover is an event of its own.</summary>
    private void OnLeaderFound(NodeId leader)
    {
        if (!_first.IsNone)
            return;
        _first = leader;
        if (leader != _world.Experiment.Simulation.Leader)
            _world.Kernel.Post(this);
    }
}
