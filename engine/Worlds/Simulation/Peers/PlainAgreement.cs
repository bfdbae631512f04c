using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Says which protocol version a network must come to use, and whether it must take transactions. It follows the rules of
/// docs/reference/compatibility.md, from which nodes run. It never asks a node what it has agreed on.</summary>
/// <param name="world">A world in full detail.</param>
internal sealed class PlainAgreement(SimulatedWorld world)
{
    /// <summary>The nodes that must come to use the version. Only a network that began with an older one waits for nodes that have never
    /// run. In a run that closes, the operator takes a validator that has left out of the scenario.</summary>
    public SimulatedNode[] Awaited => [.. Members.Where(node => node.HasRun || BeganOlder)];

    /// <summary>The nodes that the operator wants to have.</summary>
    public IEnumerable<SimulatedNode> Members => world.Nodes.Where(node => world.Closing is null || !world.Faults.HasLeft(node));

    /// <summary>The version that all awaited nodes speak; null while one of them, or a validator, is down.</summary>
    public int? Spoken => Awaited.Concat(Members.Where(node => node.Id.Role == NodeRole.Validator)).All(node => node.IsUp)
        ? Members.Min(node => node.NewestVersion) : null;

    /// <summary>Whether the network must take transactions. Once it has committed some, it cannot go back.</summary>
    public bool IsLoadDue => !BeganOlder || Spoken is not null || world.Full!.Ledger.HasBatches;

    /// <summary>A node that keeps the network at its older version, because it has not run yet; null if there is none.</summary>
    public SimulatedNode? Unasked => BeganOlder && !MeetsForeignFolder ? Members.FirstOrDefault(node => !node.HasRun) : null;

    /// <summary>Such a folder has promised the newest version. Unlike one of another real network, it names the same founders, so
    /// validators that have no batches yet may believe it.</summary>
    private bool MeetsForeignFolder => world.Experiment.Faults.Any(fault => fault is CrashFault { Repair: FolderPart.Foreign });

    private bool BeganOlder => world.Experiment.Simulation.StoredProtocol is not null;
}
