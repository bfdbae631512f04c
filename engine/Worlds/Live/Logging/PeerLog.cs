using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Logging;

/// <summary>Logs what happens to a node's connections. Operators think of peers, not of the two lanes to each, so the loss of a peer, its
/// return and each new reason for a refusal get one line. The lanes are at the level <see cref="LogLevel.Debug"/>. Thread-safe.</summary>
internal sealed class PeerLog(ILogger log)
{
    private readonly Lock _gate = new();
    private readonly HashSet<(NodeId Peer, TrafficClass Class)> _lostLanes = [];
    private readonly Dictionary<NodeId, string> _lastRefusals = [];

    /// <summary>Logs an event if it is news.</summary>
    public void On(NetworkEvent what)
    {
        lock (_gate)
        {
            switch (what)
            {
                case PeerConnected connected:
                    OnConnected(connected);
                    break;
                case PeerLost lost:
                    OnLost(lost);
                    break;
                case PeerRefused refused:
                    OnRefused(refused);
                    break;
                default:
                    log.Write(what is NetworkFailed ? LogLevel.Error : LogLevel.Warning, what.Text);
                    break;
            }
        }
    }

    private bool IsLost(NodeId peer) => _lostLanes.Contains((peer, TrafficClass.Control)) || _lostLanes.Contains((peer, TrafficClass.Bulk));

    private void OnConnected(PeerConnected connected)
    {
        log.Write(LogLevel.Debug, connected.Text);
        _lastRefusals.Remove(connected.Peer);
        if (_lostLanes.Remove((connected.Peer, connected.Class)))
        {
            if (!IsLost(connected.Peer))
                log.Inform($"the connection to {connected.Peer} is up again{connected.Differences}");
        }
        else if (connected is { Class: TrafficClass.Control, Differences.Length: > 0 })
        {
            log.Inform($"the connection to {connected.Peer} is up{connected.Differences}");
        }
    }

    private void OnLost(PeerLost lost)
    {
        log.Write(LogLevel.Debug, lost.Text);
        if (!IsLost(lost.Peer))
            log.Warn($"the connection to {lost.Peer} is down: {lost.Reason}; reconnecting");
        _lostLanes.Add((lost.Peer, lost.Class));
    }

    private void OnRefused(PeerRefused refused)
    {
        if (_lastRefusals.GetValueOrDefault(refused.Peer) == refused.Text)
            return;
        _lastRefusals[refused.Peer] = refused.Text;
        if (!refused.IsStarting)
            log.Warn(refused.Text);
        else // A node needs validators to become ready, but no other peer.
            log.Write(refused.Peer.Role == NodeRole.Validator ? LogLevel.Information : LogLevel.Debug, refused.Text);
    }
}
