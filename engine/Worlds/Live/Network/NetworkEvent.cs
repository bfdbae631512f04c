using System.Net;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>An event for the log.</summary>
/// <param name="Text">The log line.</param>
public abstract record NetworkEvent(string Text);

/// <summary>A lane to a peer is up.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Class">The lane.</param>
/// <param name="Text">The log line.</param>
public sealed record PeerConnected(NodeId Peer, TrafficClass Class, string Text) : NetworkEvent(Text)
{
    /// <summary>The end of the line, if the peer has an older protocol version or another release; otherwise empty.</summary>
    public string Differences { get; init; } = "";
}

/// <summary>A lane to a peer went down. The node reconnects.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Class">The lane.</param>
/// <param name="Reason">Why, as a clause.</param>
public sealed record PeerLost(NodeId Peer, TrafficClass Class, string Reason)
    : NetworkEvent($"the {Class} lane to {Peer} is down: {Reason}; reconnecting");

/// <summary>No connection to a peer could be made. Reported once, until the reason changes or a connection is made. The node keeps
/// trying.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Class">The lane.</param>
/// <param name="Kind">Kind of refusal.</param>
/// <param name="Text">The log line: the reason, and what to do.</param>
public sealed record PeerRefused(NodeId Peer, TrafficClass Class, RefusalKind Kind, string Text) : NetworkEvent(Text)
{
    /// <summary>Whether the peer has never listened yet, which is normal while nodes start one after another.</summary>
    public bool IsStarting { get; init; }
}

/// <summary>An incoming connection was refused or closed. Reported for the first of a kind, the tenth, the hundredth and so on.</summary>
/// <param name="Remote">Address it came from; null if it is no longer known.</param>
/// <param name="Kind">Kind of refusal.</param>
/// <param name="Text">The log line.</param>
public sealed record ConnectionRefused(EndPoint? Remote, RefusalKind Kind, string Text) : NetworkEvent(Text);

/// <summary>An unexpected failure: a bug in this program, or in the receiver of its messages.</summary>
/// <param name="Failure">The exception.</param>
/// <param name="Text">The log line.</param>
public sealed record NetworkFailed(Exception Failure, string Text) : NetworkEvent(Text);
