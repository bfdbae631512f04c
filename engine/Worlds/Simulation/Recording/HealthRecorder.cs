using Aurigraph.Measurement;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Probes each node once a second. A probe passes if the node is up, the cluster can commit, and the node has applied all entries
/// that were committed a second earlier. Also samples the transactions in flight and the use
/// of resources.</summary>
internal sealed class HealthRecorder : IKernelEvent
{
    private static readonly Duration Interval = Duration.FromSeconds(1);

    private readonly SimulatedWorld _world;
    private readonly RecentCommits _commits;
    private long _probes;
    private long _passes;

    public HealthRecorder(SimulatedWorld world)
    {
        _world = world;
        _commits = new RecentCommits(world.Experiment.Live.Slowdown);
        world.Kernel.PostAfter(Interval, this);
    }

    /// <summary>The share of passed probes and the number of restarts. Without any probe, the share is 1.</summary>
    public HealthFigures Figures() => new(_probes == 0 ? 1 : (double)_passes / _probes, _world.Nodes.Sum(n => n.Restarts));

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        Recorder recorder = _world.Recorder;
        VirtualTime now = _world.Kernel.Now;
        recorder.Transactions.Seconds.InFlight(now, recorder.Transactions.InFlight);
        _world.Resources.Read();
        if (now > _world.Window.Start && now <= _world.Window.End)
        {
            foreach (SimulatedNode node in _world.Nodes.Where(n => recorder.Members.Counts(n.Id)))
            {
                _probes++;
                bool caughtUp = !node.Follows || recorder.Commits.AppliedBy(node.Id).Index >= _commits.Due;
                if (node.IsUp && caughtUp && recorder.Leadership.CanCommit)
                    _passes++;
            }
        }
        _commits.Add(recorder.Commits.Committed);
        _world.Kernel.PostAfter(Interval, this);
    }
}
