using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records standstills: times in which admitted transactions waited and none became final. Neither a known leader nor commits of
/// other entries end a standstill, since both can go on while transactions wait for a slow disk.</summary>
/// <remarks>Ignores pauses of up to two heartbeats. A lost round of messages is normal, and this limits the number of recorded
/// spans. Nor is the wait for a slow batch a standstill, until that batch is closed or overdue.</remarks>
/// <param name="heartbeat">The leader's heartbeat interval.</param>
public sealed class StandstillRecorder(Duration heartbeat)
{
    // So many long pauses are a slow pace, not a series of standstills.
    private const int RegularPauses = 20;

    // Beyond so many pauses, the shorter half of the spans is forgotten, and similar lengths are counted together.
    private const int PausesMax = 1 << 14;

    private readonly Duration _shortest = heartbeat * 2;
    private readonly OrdinaryWaits _ordinary = new();
    private List<Pause> _spans = [];
    private List<(Duration Length, long Count)> _undisturbed = [];
    private VirtualTime? _lastDisruption;
    private VirtualTime _lastCommit = VirtualTime.Zero;
    private VirtualTime _lastFinal = VirtualTime.Zero;
    private VirtualTime _waitingSince = VirtualTime.Never;
    private Duration _waited;

    // When the first batch was closed, or a client found no node, since the last batch became final.
    private VirtualTime _unbatchedSince = VirtualTime.Never;

    /// <summary>The longest time that a transaction waits for its batch; not negative.</summary>
    public Duration BatchDelay { get; set; }

    /// <summary>The longest time that an entry waits for its append; not negative.</summary>
    public Duration AppendDelay { get; set; }

    /// <summary>Whether transactions wait.</summary>
    public bool IsWaiting => _waitingSince != VirtualTime.Never;

    /// <summary>Whether <see cref="BatchDelay"/> is longer than the pauses which are ignored anyway.</summary>
    private bool HasSlowBatches => BatchDelay > _shortest;

    /// <summary>Transactions wait from now on, or none wait any more.</summary>
    public void OnWork(bool waits, VirtualTime now)
    {
        if (waits == (_waitingSince != VirtualTime.Never))
            return;
        if (!waits)
            Close(now);
        _waitingSince = waits ? now : VirtualTime.Never;
    }

    /// <summary>Transactions wait that no open batch holds: their batch was closed, or they found no node.</summary>
    public void OnUnbatchedWork(VirtualTime now) => _unbatchedSince = VirtualTime.Min(_unbatchedSince, now);

    /// <summary>A leader committed an entry with transactions or client operations.</summary>
    public void OnCommit(VirtualTime now) => _lastCommit = now;

    /// <summary>A fault began or ended, a node died, or a node saw the leader change. The current pause says nothing about the usual
    /// pace.</summary>
    public void OnDisruption(VirtualTime now) => _lastDisruption = now;

    /// <summary>Transactions became final.</summary>
    public void OnFinal(VirtualTime now)
    {
        Close(now);
        _lastFinal = now;
    }

    /// <summary>A batch became final.</summary>
    /// <param name="node">The node that admitted it.</param>
    /// <param name="due">When its first transaction was due.</param>
    /// <param name="closed">When it was closed.</param>
    /// <param name="now">The current time.</param>
    public void OnFinal(NodeId node, VirtualTime due, VirtualTime closed, VirtualTime now)
    {
        OnFinal(now);
        // The node's clock may be wrong.
        var since = VirtualTime.Min(HasSlowBatches ? VirtualTime.Max(due, closed) : due, now);
        if (!IsDisturbedSince(since))
            _ordinary.Add(node, now - since, LongestPauseSince(since));
    }

    /// <summary>Returns the last time at which the leader is known to have had a quorum: the last commit, or the time since which
    /// transactions wait, if that is later. Returns <paramref name="now"/> if that was at most two heartbeats ago, or if nothing
    /// waits.</summary>
    public VirtualTime LastQuorum(VirtualTime now)
    {
        VirtualTime since = Since(_lastCommit, now);
        return now - since > _shortest ? since : now;
    }

    /// <summary>Returns the standstills in order. One that is still open ends with the run. Ignores pauses that are usual in this run: in a
    /// slow system, transactions may become final only every 100 ms. Load excuses no pause with a fault or an election in it, because the
    /// backlog may be that of an earlier outage.</summary>
    /// <param name="end">The end of the run.</param>
    /// <param name="ignored">Also ignore pauses up to this length.</param>
    public IReadOnlyList<StandstillSpan> Spans(VirtualTime end, Duration ignored = default)
    {
        var usual = Duration.Max(Duration.Max(_shortest, ignored), UsualPause() * 3L);
        var ifDisturbed = Duration.Max(usual, (_ordinary.Quickest * 2L) + AppendDelay);
        var otherwise = Duration.Max(usual, (_ordinary.Explained + AppendDelay) * 2L);
        return [.. _spans.Append(PauseUntil(end)).Where(s => s.Length > (s.IsDisturbed ? ifDisturbed : otherwise))
            .Select(s => new StandstillSpan(s.Start.Milliseconds, s.End.Milliseconds))];
    }

    private bool IsDisturbedSince(VirtualTime time) => _lastDisruption >= time;

    private Pause PauseUntil(VirtualTime now)
    {
        VirtualTime since = Since(_lastFinal, now);
        return new Pause(since, now, IsDisturbedSince(since));
    }

    private Duration LongestPauseSince(VirtualTime time)
    {
        Duration longest = Duration.Zero;
        for (int i = _spans.Count - 1; i >= 0 && _spans[i].End > time; i--)
            longest = Duration.Max(longest, _spans[i].End - VirtualTime.Max(_spans[i].Start, time));
        return longest;
    }

    private void Close(VirtualTime now)
    {
        Pause pause = PauseUntil(now);
        _unbatchedSince = VirtualTime.Never;
        if (pause.Length > _shortest)
            _spans.Add(pause);
        if (_spans.Count == PausesMax)
            _spans = [.. _spans.OrderByDescending(s => s.Length).Take(PausesMax / 2).OrderBy(s => s.Start.Nanoseconds)];
        if (pause.IsDisturbed)
            return;
        _waited += pause.Length;
        if (pause.Length > _shortest)
            _undisturbed.Add((pause.Length, 1));
        if (_undisturbed.Count == PausesMax)
            _undisturbed = [.. _undisturbed.OrderBy(p => p.Length).Chunk(2).Select(pair => Together(pair[0], pair[1]))];
    }

    private static (Duration Length, long Count) Together((Duration Length, long Count) one, (Duration Length, long Count) other) =>
        (((one.Length * one.Count) + (other.Length * other.Count)) / (one.Count + other.Count), one.Count + other.Count);

    /// <summary>The length of the pauses that take up most of the time in which transactions waited undisturbed. Zero if these
    /// are only a few.</summary>
    private Duration UsualPause()
    {
        Duration covered = Duration.Zero;
        long pauses = 0;
        foreach ((Duration pause, long count) in _undisturbed.OrderByDescending(p => p.Length))
        {
            covered += pause * count;
            pauses += count;
            if (covered * 2L >= _waited)
                return pauses >= RegularPauses ? pause : Duration.Zero;
        }
        return Duration.Zero;
    }

    private VirtualTime Since(VirtualTime last, VirtualTime now)
    {
        if (_waitingSince == VirtualTime.Never)
            return now;
        var waiting = VirtualTime.Max(last, _waitingSince);
        if (!HasSlowBatches)
            return waiting;
        var due = VirtualTime.Min(VirtualTime.Max(waiting, _unbatchedSince), waiting + BatchDelay);
        return VirtualTime.Min(due, now);
    }

    private readonly record struct Pause(VirtualTime Start, VirtualTime End, bool IsDisturbed)
    {
        public Duration Length => End - Start;
    }
}
