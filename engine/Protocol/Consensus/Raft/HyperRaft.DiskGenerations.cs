using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Disk generations. A member whose disk was emptied has forgotten its votes and acknowledgements, so quorums would no longer
/// overlap (Raft paper, figure 2, persistent state). It therefore returns with a new disk generation, which counts as another member: the
/// leader removes the old one and adds the new one as a learner. Until then nobody counts its responses, and it does not vote.</content>
public sealed partial class HyperRaft
{
    /// <summary>The highest index that this member acknowledged and its log no longer holds, while a leader
    /// relies on it; 0 if there is none.</summary>
    public LogIndex LostIndex { get; private set; }

    /// <summary>Continues with a new disk generation, after the disk lost something that this member had acknowledged, for
    /// example because an older copy was restored. Call it once the new generation is durable. Log, term and vote are
    /// kept: they are no worse than none.</summary>
    /// <param name="diskGeneration">The new disk generation.</param>
    public void BeginDiskGeneration(long diskGeneration)
    {
        _diskGeneration = diskGeneration;
        LostIndex = LogIndex.Zero;
        BecomeFollower(_term);
    }

    /// <summary>Notes that entries were lost. A leader names only commits that this follower acknowledged, and nobody truncates committed
    /// entries, so a log that ends earlier was longer once. If the configuration names another disk generation of this member, the
    /// heartbeat says nothing about this one.</summary>
    private void RecordLoss(LogIndex confirmed)
    {
        if (_diskGeneration != 0 && _configuration.Contains(_self, _diskGeneration))
            LostIndex = LogIndex.Max(LostIndex, confirmed);
        else
            IgnoredMessages++;
    }

    /// <summary>Whether this member may vote: the configuration, or a change in its log that is not applied yet, names its disk generation.
    /// Otherwise it abstains. Nobody would count its vote anyway, but abstaining keeps its behaviour easy to check.</summary>
    private bool IsDiskGenerationConfigured()
    {
        if (LostIndex > LogIndex.Zero)
            return false;
        if (_configuration.DiskGenerationOf(_self) == _diskGeneration)
            return true;
        for (LogIndex index = LogIndex.Max(_applied, _log.BaseIndex).Next; index <= _log.LastIndex; index = index.Next)
        {
            if (_log[index].Payload is ConfigurationChange change && change.Steps.Any(Names))
                return true;
        }

        return false;

        bool Names(MemberChange step) =>
            step.Node == _self && step.DiskGeneration == _diskGeneration && step.Kind != MemberChangeKind.Remove;
    }
}
