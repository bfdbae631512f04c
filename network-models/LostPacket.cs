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

    private Attempt _attempt = new(sentAt, sentAt + model.TimeoutAfter(0, path.RoundTrip), IsRevealed: false, Copies: 0, Timeouts: 0);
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

    /// <summary>Moves on to a time. Returns false once no later packet can change the repair: it is done, or a timeout has shrunk the
    /// congestion window to one packet, so that nothing follows the copies.</summary>
    public bool AdvanceTo(VirtualTime time)
    {
        while (_attempt.NextCopyAt <= time && !IsLast(_attempt))
            _attempt = After(_attempt);
        return _attempt.NextCopyAt > time && _attempt.Timeouts == 0;
    }

    /// <summary>Later packets are sent that arrive. Their acknowledgement shows the gap a round trip later. If they are few and close
    /// behind, the sender first waits a quarter of a round trip more, in case they have only overtaken.</summary>
    public void Reveal(VirtualTime time, long packets)
    {
        if (time < _attempt.SentAt)
            return;
        _followers += packets;
        VirtualTime inOrderBy = _attempt.SentAt + (path.RoundTrip / 4);
        bool isProven = time >= inOrderBy || _followers >= FollowersForProof || _attempt.Copies > 0;
        VirtualTime copyAt = (isProven ? time : inOrderBy + model.TimerSlack) + path.RoundTrip;
        if (copyAt < _attempt.NextCopyAt)
            _attempt = _attempt with { NextCopyAt = copyAt, IsRevealed = true };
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

    /// <summary>The first copy that a timer sends is a probe. Only later ones are timeouts, which double the wait.</summary>
    private Attempt After(Attempt attempt)
    {
        int timeouts = attempt.Timeouts + (attempt.IsRevealed || attempt.Copies == 0 ? 0 : 1);
        VirtualTime next = attempt.NextCopyAt + model.TimeoutAfter(timeouts, path.RoundTrip);
        return new Attempt(attempt.NextCopyAt, next, IsRevealed: false, attempt.Copies + 1, timeouts);
    }

    /// <summary>The latest transmission, which is lost. The next follows a timer unless this loss is revealed.</summary>
    private readonly record struct Attempt(VirtualTime SentAt, VirtualTime NextCopyAt, bool IsRevealed, int Copies, int Timeouts);
}
