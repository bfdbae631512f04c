using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>A leader whose disk completes nothing. It can no longer vote, recover or serve what it leads, so it steps down, but only if
/// the others do better. Under overload all disks are slow, and an election would add a standstill in which no vote reaches a disk. So
/// halfway through the time-out the leader appends an empty entry, the probe. If that is committed, a quorum writes without it.</content>
public sealed partial class HyperRaft
{
    // When the disk last completed a write, or got one while idle. Becoming leader restarts it.
    private Duration _diskProgressAt;
    private int _otherWrites;

    // On a leader: the index of the probe since _diskProgressAt; null if there is none.
    private LogIndex? _diskProbe;
    private bool _isFollowerHeardSinceProbe;

    private Duration DiskSilence => _durability.Outstanding + _otherWrites > 0 ? _now - _diskProgressAt : Duration.Zero;

    /// <summary>Whether followers answer, but no quorum of them has written the probe. No successor would do better then.</summary>
    private bool AreOtherDisksSlow => _diskProbe is { } probe && _commit < probe && _isFollowerHeardSinceProbe;

    /// <inheritdoc/>
    public void OtherWritesInProgress(int count)
    {
        // The disk makes progress when a write completes, and begins to be watched with the first one.
        if (count < _otherWrites || _otherWrites + _durability.Outstanding == 0)
            RestartDiskWatch();
        _otherWrites = count;
    }

    private void RestartDiskWatch() => (_diskProgressAt, _diskProbe) = (_now, null);

    private void ProbeOtherDisksIfDue()
    {
        if (_options.DiskStallTimeout is not { } timeout || DiskSilence * 2 < timeout || _diskProbe is not null)
            return;
        if (Propose(payload: null) is not { IsAccepted: true } probe)
            return;
        (_diskProbe, _isFollowerHeardSinceProbe) = (probe.Index, false);
        _heartbeatDeadline = _now; // The answers must be here before the time-out, however rare heartbeats are.
    }

    /// <summary>A leader without followers has no successor, so it waits for its disk.</summary>
    private bool IsDiskStalled() =>
        _options.DiskStallTimeout is { } timeout && DiskSilence >= timeout && !AreOtherDisksSlow && _progress.Followers.Length > 0;
}
