using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Tells a client if the network has yet to move to a protocol version of this release. Thread-safe.</summary>
/// <param name="node">Knows the version of the network.</param>
internal sealed class VersionCheck(INodeView node)
{
    // The version never falls, and reading the node's figures is too slow for every request.
    private volatile bool _isAgreed;

    /// <summary>Null if the network takes transactions. Also null while the node is cut off: it may not know the version then, and
    /// refuses for that reason.</summary>
    public Refusal? Judge()
    {
        if (_isAgreed || node.Entrance?.IsCutOff() == true)
            return null;
        int version = node.Read().Protocol?.StateVersion ?? PeerVersions.Oldest;
        if (version >= PeerVersions.Oldest)
        {
            _isAgreed = true;
            return null;
        }
        return new Refusal(StatusCodes.Status503ServiceUnavailable,
            $"transactions need protocol version {PeerVersions.Oldest} on all nodes, but the network uses version {version}",
            "send it again when all nodes run, and none is held by `live.protocolVersion`; "
            + "protocol.waitingFor in /api/v11/info of a validator names those that are missing", Reason: "version");
    }
}
