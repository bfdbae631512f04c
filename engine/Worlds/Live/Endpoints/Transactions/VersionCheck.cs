using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Tells a client if some nodes could not read its transaction yet. Thread-safe.</summary>
/// <param name="node">Knows the version of the network.</param>
internal sealed class VersionCheck(INodeView node)
{
    // The version never falls, and reading the node's figures is too slow for every request.
    private volatile int _known;

    /// <summary>Null if the network takes calls that name keys, or calls that name none.</summary>
    public Refusal? RefusalOfCalls(bool withKeys) => RefusalOf(withKeys ? "calls with keys" : "calls", PeerVersions.ForCalls(withKeys));

    /// <summary>Null if the network takes deployments that have the size of a transfer.</summary>
    public Refusal? RefusalOfContracts() => RefusalOf("contracts", ProtocolVersions.WithContracts);

    private Refusal? RefusalOf(string feature, int needed)
    {
        int version = _known >= needed ? needed : _known = node.Read().Protocol?.StateVersion ?? needed;
        return version >= needed ? null : new Refusal(StatusCodes.Status503ServiceUnavailable,
            $"{feature} need protocol version {needed} on all nodes, but the network uses version {version}",
            $"send it again when all nodes run, with a release that has {feature} and without `live.protocolVersion`; "
            + "protocol.waitingFor in /api/v11/info of a validator names those that are missing", Reason: "version");
    }
}
