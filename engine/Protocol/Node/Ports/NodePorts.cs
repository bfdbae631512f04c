using Aurigraph.Node.Batches;
using Aurigraph.Node.Calls;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Everything outside a node that it can access, for one incarnation.</summary>
public sealed record NodePorts
{
    /// <summary>The network.</summary>
    public required INetworkPort Network { get; init; }

    /// <summary>The durable log.</summary>
    public required ILogStore Log { get; init; }

    /// <summary>The state on disk.</summary>
    public required IStateStore State { get; init; }

    /// <summary>The archive of a slim node.</summary>
    public required IArchive Archive { get; init; }

    /// <summary>The CPU.</summary>
    public required IComputePort Compute { get; init; }

    /// <summary>The memory of the container.</summary>
    public required IMemoryPort Memory { get; init; }

    /// <summary>Lends the memory of bodies; null to leave them to the garbage collector. A log, an archive or a network that keeps a
    /// body after it has accepted it must share that body.</summary>
    public BodyPool? Bodies { get; init; }

    /// <summary>The clock.</summary>
    public required IClock Clock { get; init; }

    /// <summary>The random number generator of this node and incarnation.</summary>
    public required SeededGenerator Generator { get; init; }

    /// <summary>Receives the events of the node.</summary>
    public required INodeProbe Probe { get; init; }

    /// <summary>Checks signatures. Null if transactions are not materialised or not signed.</summary>
    public ITransactionVerifier? Signatures { get; init; }

    /// <summary>What the <see cref="PeerProtocols"/> need; null for a node that runs none of them.</summary>
    public PeerPorts? Peers { get; init; }

    /// <summary>Follows the ledger; null if nobody does. A node that compares its history sets this itself.</summary>
    public ILedgerWitness? Witness { get; init; }

    /// <summary>Learns which calls are running; null if nothing watches. The node sets this itself.</summary>
    internal CallWatch? Calls { get; init; }

    /// <summary>Sends answers to clients of the key-value store. By default, answers are discarded.</summary>
    public IClientPort Clients { get; init; } = NoClients.Instance;
}
