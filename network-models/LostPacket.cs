using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>A packet that is lost a known number of times, and the times at which its copies are sent.</summary>
/// <param name="model">The timers.</param>
/// <param name="path">The path when the packet was first sent.</param>
/// <param name="sentAt">When it was first sent.</param>
/// <param name="losses">How often in a row it is lost; at least 1.</param>
internal sealed class LostPacket(RetransmissionModel model, LossyPath path, VirtualTime sentAt, int losses)
{
    /// <summary>With this many later packets acknowledged, the sender no longer allows for reordering (RFC 8985, section 6.2).</summary>
    public const int FollowersForProof = 3;

    private Attempt _attempt = new(sentAt, sentAt + model.TimeoutAfter(0, path.RoundTrip), Copies: 0, Timeouts: 0, IsWindowOpen: true);
    private long _followers;

    /// <summary>When the copy is sent that arrives, if nothing reveals a loss sooner.</summary>
    public VirtualTime RepairedAt
    {
        get
        {
            Attempt attempt = _attempt;
            while (!IsLast(attempt))
                attempt = After(attempt);
            return attempt.NextCopyAt;
        }
    }

    /// <summary>Whether the sender cannot know of the loss yet: no later packet has arrived, and no copy was sent.</summary>
    public bool IsUnnoticed => _attempt is { Copies: 0, IsRevealed: false };

    /// <summary>Moves on to a time. Returns false once no later packet can change the repair: it is done, or the congestion window lets
    /// nothing follow the copies.</summary>
    public bool AdvanceTo(VirtualTime time)
    {
        while (_attempt.NextCopyAt <= time && !IsLast(_attempt))
            _attempt = After(_attempt);
        return _attempt.NextCopyAt > time && _attempt.IsWindowOpen;
    }

    /// <summary>Later packets are sent that arrive. Their acknowledgement shows the gap a round trip later. If they are few and close
    /// behind, the sender first waits a quarter of a round trip more, in case they have only overtaken.</summary>
    public void Reveal(VirtualTime time, long packets)
    {
        if (time < _attempt.SentAt)
            return;
        VirtualTime inOrderBy = _attempt.SentAt + (path.RoundTrip / 4);
        long needed = time >= inOrderBy || _attempt.Copies > 0 ? 1 : Math.Max(1, FollowersForProof - _followers);
        _followers += packets;
        VirtualTime copyAt = (packets >= needed ? time : inOrderBy + model.TimerSlack) + path.RoundTrip;
        if (copyAt < _attempt.NextCopyAt)
            _attempt = _attempt with { NextCopyAt = copyAt, IsRevealed = true, HasMoreInFlight = packets > needed };
        else if (time < _attempt.NextCopyAt && time + path.RoundTrip >= _attempt.NextCopyAt)
            _attempt = _attempt with { HasMoreInFlight = true };
    }

    /// <summary>Makes the packet the tail loss probe of several unacknowledged ones, which is due after two round trips (RFC 8985, section
    /// 7.2). Returns when the probe is sent, or null if it is lost.</summary>
    public VirtualTime? Probe()
    {
        VirtualTime due = _attempt.SentAt + (path.RoundTrip * 2) + model.TimerSlack;
        _attempt = _attempt with { NextCopyAt = VirtualTime.Min(_attempt.NextCopyAt, due) };
        return IsLast(_attempt) ? _attempt.NextCopyAt : null;
    }

    private bool IsLast(Attempt attempt) => attempt.Copies + 1 >= losses || attempt.NextCopyAt >= path.LossEnds;

    /// <summary>The first copy that a timer sends is a probe. Only later ones are timeouts, which double the wait and shrink the window to
    /// the copy. After a revealed loss, the sender sends a packet only for each that is acknowledged (RFC 6937), so new packets follow the
    /// copy only if others were still in flight.</summary>
    private Attempt After(Attempt attempt)
    {
        int timeouts = attempt.Timeouts + (attempt.IsRevealed || attempt.Copies == 0 ? 0 : 1);
        VirtualTime next = attempt.NextCopyAt + model.TimeoutAfter(timeouts, path.RoundTrip);
        bool isWindowOpen = attempt.IsRevealed ? attempt.HasMoreInFlight : timeouts == 0;
        return new Attempt(attempt.NextCopyAt, next, attempt.Copies + 1, timeouts, isWindowOpen);
    }

    /// <summary>The latest transmission, which is lost. The next follows a timer unless this loss is revealed.</summary>
    private readonly record struct Attempt(VirtualTime SentAt, VirtualTime NextCopyAt, int Copies, int Timeouts, bool IsWindowOpen)
    {
        public bool IsRevealed { get; init; }

        /// <summary>Whether acknowledgements are still to come when the next copy leaves.</summary>
        public bool HasMoreInFlight { get; init; }
    }
}
