using Aurigraph.Consensus;
using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Members;

/// <summary>Plans the changes of a cluster's members, one at a time, until the voters are the requested ones and have the disk generations
/// that they announce.</summary>
/// <remarks>
/// <para>A new member first receives the log as a learner and votes once it has caught up (thesis, section 4.2.1). Members are removed only
/// after all new ones vote, so there are never fewer voters than before or after the change. A leader that is to be removed first transfers
/// leadership (thesis, section 4.2.2).</para>
/// <para>A validator that lost its disk has a new disk generation, but the configuration still lists the old one. It announces the new one
/// to all validators until it votes again; the leader removes the old member and adds the new one. Clusters whose founders all have disk
/// generation 0 were founded before the run and exchange no announcements until a disk is lost.</para>
/// </remarks>
/// <param name="settings">The settings.</param>
/// <param name="core">The consensus core.</param>
/// <param name="areGenerationsKnown">Whether every validator that never announced a disk generation has generation 0.</param>
/// <param name="output">Carries out an output at once.</param>
public sealed class MembershipPlanner(
    OrderingSettings settings, IOrderingCore core, bool areGenerationsKnown, Action<OrderingOutput> output)
{
    private static readonly Duration AnnouncementInterval = Duration.FromMilliseconds(100);

    /// <summary>How long an announcement stays valid. The sender repeats it while it applies.</summary>
    private static readonly Duration AnnouncementRetention = Duration.FromSeconds(2);

    // The disk generations that validators announced, and when.
    private readonly SortedDictionary<NodeId, (long Generation, VirtualTime At)> _announced = [];
    private IReadOnlyList<NodeId> _admitted = [];
    private MembershipStatus? _membershipStatus;
    private bool _isRenewing;
    private int _transferTarget;

    /// <summary>The requested voters; empty if none were requested.</summary>
    public IReadOnlyList<NodeId> TargetVoters { get; private set; } = [];

    /// <summary>Whether a new leader may have to change the members.</summary>
    public bool HasWork => TargetVoters.Count > 0 || _announced.Count > 0 || core.Configuration.Learners.Count > 0;

    private bool IsVoter => core.Configuration.IsVoter(settings.Self) && core.Configuration.Contains(settings.Self, core.DiskGeneration);

    /// <summary>Whether this validator has nothing to announce or to wait for. Where members cannot change, a learner stays one.</summary>
    private bool IsSettled => IsVoter || (!core.CanChangeMembers && core.Configuration.IsLearner(settings.Self));

    /// <summary>Requests a set of voters.</summary>
    public void SetTargetVoters(IReadOnlyList<NodeId> voters)
    {
        TargetVoters = voters;
        ProposeNext();
    }

    /// <summary>Allows validators to become members once they announce themselves, unless a set of voters is requested. Removes
    /// nobody.</summary>
    public void Admit(IReadOnlyList<NodeId> validators)
    {
        _admitted = validators;
        ProposeNext();
    }

    /// <summary>Announces this validator's disk generation to all others until it votes.</summary>
    public void Announce()
    {
        Report();
        if (core.DiskGeneration == 0 || IsSettled)
            return;
        foreach (NodeId peer in settings.Validators)
        {
            if (peer != settings.Self)
                output(new AnnounceDiskGeneration(peer));
        }
        AnnounceLater();
    }

    /// <summary>A validator announced its disk generation.</summary>
    /// <param name="from">The validator.</param>
    /// <param name="generation">Its disk generation.</param>
    /// <param name="isFounded">Whether it knows the founders of the cluster.</param>
    /// <param name="now">The current time.</param>
    public void Announced(NodeId from, long generation, bool isFounded, VirtualTime now)
    {
        if (!isFounded)
            output(new SendFounders(from));
        if (core.Configuration.Contains(from, generation))
            return;
        _announced[from] = (generation, now);
        Report();
        AnnounceLater();
        ProposeNext();
    }

    /// <summary>The configuration has changed. Announcements of nodes whose disk generation it changed no longer apply.</summary>
    public void ConfigurationChanged(MemberConfiguration before)
    {
        foreach (NodeId node in core.Configuration.Members.Union(before.Members))
        {
            if (core.Configuration.DiskGenerationOf(node) != before.DiskGenerationOf(node))
                _announced.Remove(node);
        }
        Report();
        ProposeNext();
    }

    /// <summary>Starts a new disk generation if the leader relies on entries that this disk no longer holds, for example because an older
    /// copy of the data was restored.</summary>
    public void CheckLoss()
    {
        if (core.LostIndex == LogIndex.Zero || _isRenewing)
            return;
        _isRenewing = true;
        output(new RenewDiskGeneration(core.LostIndex));
    }

    /// <summary>The answer to <see cref="RenewDiskGeneration"/>: the new disk generation is durable.</summary>
    public void DiskGenerationStored(long generation)
    {
        _isRenewing = false;
        core.BeginDiskGeneration(generation);
    }

    /// <summary>A timer set with <see cref="SetTimer"/> has elapsed.</summary>
    public void TimerElapsed(OrderingTimer timer, VirtualTime now)
    {
        if (timer == OrderingTimer.MemberChanges)
        {
            ProposeNext();
            return;
        }
        Announce();
        foreach (NodeId node in _announced.Keys.Where(n => now - _announced[n].At > AnnouncementRetention * settings.Slowdown).ToArray())
            _announced.Remove(node);
        Report();
        if (_announced.Count > 0)
            AnnounceLater();
    }

    private void AnnounceLater() => output(new SetTimer(OrderingTimer.DiskGenerations, AnnouncementInterval * settings.Slowdown));

    /// <summary>Proposes the next change, if any is needed. Retries later if it cannot be made now.</summary>
    private void ProposeNext()
    {
        if (!core.IsLeading || !core.CanChangeMembers)
            return;
        foreach (MemberChange change in Changes())
        {
            output(new SetTimer(OrderingTimer.MemberChanges, settings.Heartbeat));
            if (change.Kind == MemberChangeKind.Remove && change.Node == settings.Self)
                TransferLeadership();
            // A learner that lags, perhaps because it is down, must not hold up the others.
            else if (core.ProposeChange(new ConfigurationChange([change])).Outcome == ProposeOutcome.LearnerLags)
                continue;
            return;
        }
    }

    /// <summary>Transfers leadership so that the next leader removes this one; otherwise the cluster would have no leader until an election
    /// timeout. Each retry picks the next voter.</summary>
    private void TransferLeadership()
    {
        if (core.IsHandingOver)
            return;
        NodeId[] heirs = [.. TargetVoters.Where(v => v != settings.Self && core.Configuration.IsVoter(v))];
        if (heirs.Length > 0)
            core.HandOver(heirs[_transferTarget++ % heirs.Length]);
        else
            core.ProposeChange(new ConfigurationChange([new MemberChange(MemberChangeKind.Remove, settings.Self)]));
    }

    /// <summary>Returns the changes that are needed, the next one first. Validators with a new disk generation come first, because until
    /// they vote the cluster tolerates fewer failures. Then come the requested voters; if none were requested, all members and then the
    /// admitted validators become voters.</summary>
    private IEnumerable<MemberChange> Changes()
    {
        MemberConfiguration members = core.Configuration;
        if (NextRejoin(members) is { } back)
            yield return back;
        foreach (NodeId node in TargetVoters.Count > 0 ? TargetVoters : members.Learners.Union(_admitted))
        {
            if (members.IsLearner(node))
                yield return new MemberChange(MemberChangeKind.AddVoter, node, members.DiskGenerationOf(node));
            else if (!members.IsVoter(node) && DiskGenerationOf(node) is { } generation)
                yield return new MemberChange(MemberChangeKind.AddLearner, node, generation);
        }
        if (TargetVoters.Count == 0 || TargetVoters.Any(n => !members.IsVoter(n)))
            yield break;
        foreach (NodeId node in members.Members)
        {
            if (!TargetVoters.Contains(node))
                yield return new MemberChange(MemberChangeKind.Remove, node);
        }
    }

    /// <summary>Returns the change that takes in a member with its new disk generation, or null.</summary>
    private MemberChange? NextRejoin(MemberConfiguration members)
    {
        foreach ((NodeId node, (long generation, _)) in _announced)
        {
            bool isWanted = TargetVoters.Count == 0 || TargetVoters.Contains(node);
            if (isWanted && node != settings.Self && members.Contains(node) && members.DiskGenerationOf(node) != generation)
                return new MemberChange(MemberChangeKind.AddLearner, node, generation);
        }
        return null;
    }

    /// <summary>The disk generation of a node that is not a member; null while it is unknown.</summary>
    private long? DiskGenerationOf(NodeId node)
    {
        if (_announced.TryGetValue(node, out (long Generation, VirtualTime At) announced))
            return announced.Generation;
        return areGenerationsKnown ? 0 : null;
    }

    private void Report()
    {
        if (core.DiskGeneration == 0 && _announced.Count == 0 && _membershipStatus is null)
            return;
        MembershipStatus now = CurrentMembershipStatus();
        if (now.Kind == _membershipStatus?.Kind && now.Nodes.SequenceEqual(_membershipStatus.Nodes))
            return;
        _membershipStatus = now;
        output(new ReportMembership(now));
    }

    private MembershipStatus CurrentMembershipStatus()
    {
        MemberConfiguration members = core.Configuration;
        NodeId[] forgot =
            [.. members.Voters.Where(v =>
                _announced.ContainsKey(v) || (v == settings.Self && members.DiskGenerationOf(v) != core.DiskGeneration))];
        if (!members.IsEmpty && members.Voters.Count - forgot.Length < members.Incoming.QuorumSize)
            return new MembershipStatus(MembershipState.QuorumLost, forgot, members.Incoming.QuorumSize, members.Voters.Count);
        return new MembershipStatus(IsSettled ? MembershipState.Voter : MembershipState.Rejoining, []);
    }
}
