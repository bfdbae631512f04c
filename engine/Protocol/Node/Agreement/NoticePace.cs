using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Decides when a peer gets the next notice. Under load a node's head changes all the time, so that alone is rarely a
/// reason. Pure.</summary>
/// <param name="self">The sender.</param>
/// <param name="slowdown">The factor of a scale model.</param>
/// <param name="runsOwnApplication">Whether the node executes a user's code, which is far more likely to differ between nodes.</param>
internal sealed class NoticePace(NodeId self, double slowdown, bool runsOwnApplication)
{
    /// <summary>The time between notices while a comparison is open.</summary>
    public static readonly Duration Soon = Duration.FromMilliseconds(100);

    /// <summary>Nodes that execute go on comparing: any entry may give them different results, and entries of validators that were not
    /// committed when they met may themselves differ.</summary>
    private readonly Duration _routine = Duration.FromSeconds((runsOwnApplication ? 1 : 5) * slowdown);
    private readonly Dictionary<NodeId, (PeerNotice Notice, VirtualTime At)> _told = [];

    /// <summary>A peer may not have got the last notice.</summary>
    public void Forget(NodeId peer) => _told.Remove(peer);

    /// <summary>Returns whether a notice is due, and if so, counts it as sent.</summary>
    /// <param name="peer">The receiver.</param>
    /// <param name="notice">What it would be told.</param>
    /// <param name="isAwaited">Whether one of the two nodes waits for a comparison.</param>
    /// <param name="now">The time.</param>
    public bool Take(NodeId peer, PeerNotice notice, bool isAwaited, VirtualTime now)
    {
        if (_told.TryGetValue(peer, out (PeerNotice Notice, VirtualTime At) last) && Gist(last.Notice) == Gist(notice))
        {
            bool bothExecute = self.Role != NodeRole.Slim && peer.Role != NodeRole.Slim;
            bool isTime = isAwaited ? now - last.At >= Soon / 2 : bothExecute && now - last.At >= _routine;
            if (notice == last.Notice || !isTime)
                return false;
        }
        _told[peer] = (notice, now);
        return true;
    }

    /// <summary>What a peer must learn at once: all but the points and the exact commit index.</summary>
    private static (PeerNotice Notice, bool Echoes, bool Leads) Gist(PeerNotice notice) => notice.History is { } history
        ? (notice with { History = history with { Head = default, Echo = default, LeaderCommit = default } },
            history.Echo.Index > LogIndex.Zero, history.LeaderCommit > LogIndex.Zero)
        : (notice, false, false);
}
