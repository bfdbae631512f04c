using Aurigraph.Node;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Says which protocol version a network must come to use, and so which transactions it must take. It follows the rules of
/// docs/reference/compatibility.md, from which nodes run and which releases they have. It never asks a node what it has agreed
/// on.</summary>
/// <param name="world">A world in full detail.</param>
internal sealed class PlainAgreement(SimulatedWorld world)
{
    /// <summary>The nodes whose promise a version needs. A new network does not wait for nodes that have never run, once a node that
    /// admits transactions has. In a run that closes, the operator takes a validator that has left out of the scenario.</summary>
    public SimulatedNode[] Awaited
    {
        get
        {
            bool isNew = world.Experiment.Simulation.Founding
                && world.Nodes.Any(node => node.HasRun && node.Id.Role == world.Experiment.Workload.SubmitTo);
            return [.. Members.Where(node => node.HasRun || !isNew)];
        }
    }

    /// <summary>The nodes that the operator wants to have.</summary>
    public IEnumerable<SimulatedNode> Members => world.Nodes.Where(node => world.Closing is null || !world.Faults.HasLeft(node));

    /// <summary>The version that all awaited nodes speak; null while one of them, or a validator, is down.</summary>
    public int? Spoken
    {
        get
        {
            SimulatedNode[] awaited = Awaited;
            if (!awaited.Concat(Members.Where(node => node.Id.Role == NodeRole.Validator)).All(node => node.IsUp))
                return null;
            // The founders wait for nodes that have never run only if they move on to a newer version than they began with.
            bool lacksSome = awaited.Length < Members.Count();
            return lacksSome ? world.Experiment.Live.ProtocolVersion ?? PeerVersions.Newest : awaited.Min(node => node.NewestVersion);
        }
    }

    /// <summary>The version whose transactions are due. A network that has committed an entry of a version cannot go back.</summary>
    public int Due => Math.Max(Spoken ?? 0, world.Full!.Ledger.Version);

    /// <summary>The version that the load needs.</summary>
    public int OfLoad =>
        world.Experiment.Workload.Mix is null ? 0 : OlderReleases.VersionForCalls(world.Experiment.RecordLimits().HasRecords);

    /// <summary>Whether the network must take the kinds of the load.</summary>
    public bool IsLoadDue => OfLoad == 0 || Due >= OfLoad;
}
