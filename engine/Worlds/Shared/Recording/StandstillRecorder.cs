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
    private List<(VirtualTime Start, VirtualTime End)> _spans = [];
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

    /// <summary>Whether that delay is longer than the pauses which are ignored anyway.</summary>
    public bool HasSlowBatches => BatchDelay > _shortest;

    /// <summary>Whether transactions wait.</summary>
    public bool IsWaiting => _waitingSince != VirtualTime.Never;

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

    /// <summary>A fault began or ended, or a node saw the leader change. The current pause says nothing about the usual pace.</summary>
    public void OnDisruption(VirtualTime now) => _lastDisruption = now;

    /// <summary>Transactions became final.</summary>
    public void OnFinal(VirtualTime now)
    {
        Close(now);
        _lastFinal = now;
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
    /// slow system, transactions may become final only every 100 ms.</summary>
    /// <param name="end">The end of the run.</param>
    /// <param name="ordinary">Ignore pauses up to this length.</param>
    public IReadOnlyList<StandstillSpan> Spans(VirtualTime end, Duration ordinary)
    {
        var least = Duration.Max(Duration.Max(_shortest, ordinary), UsualPause() * 3L);
        VirtualTime since = Since(_lastFinal, end);
        return [.. _spans.Append((Start: since, End: end)).Where(s => s.End - s.Start > least)
            .Select(s => new StandstillSpan(s.Start.Milliseconds, s.End.Milliseconds))];
    }

    private void Close(VirtualTime now)
    {
        VirtualTime since = Since(_lastFinal, now);
        _unbatchedSince = VirtualTime.Never;
        if (now - since > _shortest)
            _spans.Add((since, now));
        if (_spans.Count == PausesMax)
            _spans = [.. _spans.OrderByDescending(s => s.End - s.Start).Take(PausesMax / 2).OrderBy(s => s.Start.Nanoseconds)];
        if (_lastDisruption >= since)
            return;
        _waited += now - since;
        if (now - since > _shortest)
            _undisturbed.Add((now - since, 1));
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
}
