using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Groups containers that do the same work. A network and its simulation have different leaders, so they are compared by kind,
/// and not by name.</summary>
internal sealed class ContainerKinds
{
    private readonly IReadOnlyList<Container> _containers;
    private readonly bool _tellsLeader;

    /// <summary>Groups the containers of a deployment.</summary>
    /// <param name="deployment">The deployment.</param>
    /// <param name="knowsLeader">Whether the metrics say who leads.</param>
    public ContainerKinds(Deployment deployment, bool knowsLeader)
    {
        _containers = deployment.Containers;
        // Among unlike containers, the simulation may have no leader in one of the kind that the network has it in.
        _tellsLeader = knowsLeader && _containers.Where(c => c.Role == NodeRole.Validator).DistinctBy(c => c.Nodes.Count).Count() == 1;
    }

    /// <summary>The kind of a container.</summary>
    /// <param name="index">Its place in the deployment, from 0.</param>
    /// <param name="hasLeader">Whether one of its nodes leads.</param>
    public string Of(int index, bool hasLeader) => _containers[index] switch
    {
        { Role: NodeRole.Validator } when _tellsLeader => hasLeader ? "leader" : "followers",
        { Role: NodeRole.Validator } => "validators",
        var other => $"{other.Role} {other.Nodes.Count} {other.Follow}",
    };
}
