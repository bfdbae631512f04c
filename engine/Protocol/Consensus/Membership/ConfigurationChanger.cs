using Aurigraph.Units;

namespace Aurigraph.Consensus.Membership;

/// <summary>Computes the next configuration from the current one and a change (thesis, sections 4.1 and 4.3).</summary>
/// <remarks>Pure. An impossible change does not throw: a leader refuses it, and a member that applies it keeps its configuration.</remarks>
public static class ConfigurationChanger
{
    /// <summary>The result of applying a change.</summary>
    public static ChangeResult Apply(MemberConfiguration configuration, ConfigurationChange change)
    {
        ArgumentNullException.ThrowIfNull(change);
        if (change.LeavesJoint)
            return LeaveJoint(configuration);
        return change.EntersJoint ? EnterJoint(configuration, change.Steps, change.LeavesByItself) : Simple(configuration, change.Steps);
    }

    /// <summary>Why a leader must not append a change to its log, if there is a reason. Only one change may be pending, a joint
    /// configuration can only be left, and the change must be possible.</summary>
    /// <param name="configuration">The configuration in effect.</param>
    /// <param name="change">The proposed change.</param>
    /// <param name="isEarlierPending">Whether an earlier change is in the log and not applied yet.</param>
    public static ChangeError Check(MemberConfiguration configuration, ConfigurationChange change, bool isEarlierPending)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ArgumentNullException.ThrowIfNull(change);
        if (isEarlierPending)
            return ChangeError.EarlierPending;
        if (configuration.IsJoint && !change.LeavesJoint)
            return ChangeError.AlreadyJoint;
        return Apply(configuration, change).Error;
    }

    /// <summary>Applies the steps at once. At most one voter may be added or removed.</summary>
    public static ChangeResult Simple(MemberConfiguration configuration, IReadOnlyList<MemberChange> steps)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ArgumentNullException.ThrowIfNull(steps);
        if (configuration.IsJoint)
            return new ChangeResult(configuration, ChangeError.AlreadyJoint);
        var draft = new ConfigurationBuilder(configuration);
        draft.Apply(steps);
        if (draft.Voters.Count == 0)
            return new ChangeResult(configuration, ChangeError.NoVotersLeft);
        // A voter with a new disk generation counts as another voter.
        int comeOrGone = draft.Voters.Count(v =>
            !configuration.IsVoter(v) || draft.DiskGenerationOf(v) != configuration.DiskGenerationOf(v))
            + configuration.Voters.Count(v => !draft.Voters.Contains(v) || draft.DiskGenerationOf(v) != configuration.DiskGenerationOf(v));
        return comeOrGone > 1 ? new ChangeResult(configuration, ChangeError.SeveralVotersAtOnce)
            : new ChangeResult(draft.Build(), ChangeError.None);
    }

    /// <summary>Enters a joint configuration: the current voters form the outgoing half, and the steps
    /// are applied to the incoming half.</summary>
    public static ChangeResult EnterJoint(MemberConfiguration configuration, IReadOnlyList<MemberChange> steps, bool autoLeave)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ArgumentNullException.ThrowIfNull(steps);
        if (configuration.IsJoint)
            return new ChangeResult(configuration, ChangeError.AlreadyJoint);
        if (configuration.IsEmpty)
            return new ChangeResult(configuration, ChangeError.NoVotersYet);
        var draft = new ConfigurationBuilder(configuration) { AutoLeave = autoLeave };
        draft.VotersOutgoing.UnionWith(configuration.Voters);
        draft.Apply(steps);
        if (draft.VotersOutgoing.Any(v => draft.DiskGenerationOf(v) != configuration.DiskGenerationOf(v)))
            return new ChangeResult(configuration, ChangeError.DiskGenerationOfOutgoingVoter);
        return draft.Voters.Count == 0
            ? new ChangeResult(configuration, ChangeError.NoVotersLeft)
            : new ChangeResult(draft.Build(), ChangeError.None);
    }

    /// <summary>Leaves a joint configuration: the incoming half decides alone, and the voters in
    /// <see cref="MemberConfiguration.LearnersNext"/> become learners.</summary>
    public static ChangeResult LeaveJoint(MemberConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        if (!configuration.IsJoint)
            return new ChangeResult(configuration, ChangeError.NotJoint);
        var draft = new ConfigurationBuilder(configuration) { AutoLeave = false };
        draft.Learners.UnionWith(draft.LearnersNext);
        draft.LearnersNext.Clear();
        draft.VotersOutgoing.Clear();
        return new ChangeResult(draft.Build(), ChangeError.None);
    }

    // A configuration being edited. Only the finished one is checked.
    private sealed class ConfigurationBuilder(MemberConfiguration from)
    {
        // The disk generations that the steps have set; all others are those of the old configuration.
        private readonly Dictionary<NodeId, long> _diskGenerations = [];

        public SortedSet<NodeId> Voters { get; } = [.. from.Voters];

        public SortedSet<NodeId> VotersOutgoing { get; } = [.. from.VotersOutgoing];

        public SortedSet<NodeId> Learners { get; } = [.. from.Learners];

        public SortedSet<NodeId> LearnersNext { get; } = [.. from.LearnersNext];

        public bool AutoLeave { get; init; } = from.AutoLeave;

        public long DiskGenerationOf(NodeId node) =>
            _diskGenerations.TryGetValue(node, out long diskGeneration) ? diskGeneration : from.DiskGenerationOf(node);

        public void Apply(IReadOnlyList<MemberChange> steps)
        {
            foreach (MemberChange step in steps)
            {
                if (step.Node.IsNone || step.Kind == MemberChangeKind.Update)
                    continue;
                Voters.Remove(step.Node);
                Learners.Remove(step.Node);
                LearnersNext.Remove(step.Node);
                if (step.Kind == MemberChangeKind.AddVoter)
                    Voters.Add(step.Node);
                if (step.Kind != MemberChangeKind.Remove)
                    _diskGenerations[step.Node] = step.DiskGeneration;
                if (step.Kind == MemberChangeKind.AddLearner)
                    (VotersOutgoing.Contains(step.Node) ? LearnersNext : Learners).Add(step.Node);
            }
        }

        public MemberConfiguration Build() =>
            MemberConfiguration.Of(Voters, VotersOutgoing, Learners, LearnersNext, AutoLeave, from.Rule, DiskGenerationOf);
    }
}
