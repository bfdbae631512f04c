namespace Aurigraph.Node.Ports;

/// <summary>What the <see cref="PeerProtocols"/> of a node need besides its other ports.</summary>
/// <param name="Lanes">The connections.</param>
/// <param name="Log">Takes lines for the operator.</param>
public sealed record PeerPorts(IPeerLanes Lanes, IOperatorLog Log)
{
    /// <summary>The data folder. Without one, the node neither agrees on versions nor compares its history.</summary>
    public IAgreementStore? Folder { get; init; }

    /// <summary>The archive; null unless the node keeps one with bodies.</summary>
    public IArchiveContent? Archive { get; init; }

    /// <summary>Keeps the running calls for the next start; null where a call cannot end the node's process.</summary>
    public ICallMarks? CallMarks { get; init; }
}
