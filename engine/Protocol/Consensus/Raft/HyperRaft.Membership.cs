using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Configuration changes (Raft paper, section 6; thesis, chapter 4). A change is a log entry. Each member adopts the new
/// configuration when it applies the entry, and a leader's log holds at most one change that the leader has not applied.</content>
public sealed partial class HyperRaft
{
    // On a leader: no entry above this index changes the configuration. A change is pending while this is above _applied.
    private LogIndex _pendingChange;

    // The value of _applied when _configuration was last set.
    private LogIndex _configurationIndex;

    /// <summary>Proposes a configuration change. Accepted means appended to this leader's log; each member adopts the
    /// change when it applies the entry.</summary>
    public ProposeResult ProposeChange(ConfigurationChange change)
    {
        ArgumentNullException.ThrowIfNull(change);
        if (CheckProposal() is { } refusal)
            return Refused(refusal);
        if (_options.ValidateChanges && CheckChange(change) is { } reason)
            return Refused(reason);
        AppendOwn(change);
        _pendingChange = _log.LastIndex;
        return new ProposeResult(ProposeOutcome.Accepted, _term, _log.LastIndex, _leader);
    }

    private ProposeOutcome? CheckChange(ConfigurationChange change)
    {
        ChangeError fault = ConfigurationChanger.Check(_configuration, change, isEarlierPending: _pendingChange > _applied);
        return fault switch
        {
            ChangeError.None => LagsBehind(change) ? ProposeOutcome.LearnerLags : null,
            ChangeError.EarlierPending => ProposeOutcome.ChangePending,
            ChangeError.AlreadyJoint => ProposeOutcome.JointConfiguration,
            ChangeError.NotJoint => ProposeOutcome.NotJoint,
            _ => ProposeOutcome.IllegalChange,
        };
    }

    /// <summary>Whether a node that the change makes a voter lacks too much of the log. A new voter first catches up as a learner, so that
    /// the new quorum can commit at once (thesis, section 4.2.1). One that has acknowledged nothing may not even run. One that lacks the
    /// entry that made it a learner does not know yet that its disk generation is a member.</summary>
    private bool LagsBehind(ConfigurationChange change)
    {
        if (_options.PromotionLag is not { } allowed)
            return false;
        foreach (MemberChange step in change.Steps)
        {
            bool isPromoted = step.Kind == MemberChangeKind.AddVoter && step.Node != _self && !_configuration.IsVoter(step.Node);
            if (isPromoted && (_progress.Find(step.Node) is not { } follower || follower.Match == LogIndex.Zero ||
                follower.Match < _configurationIndex || _log.LastIndex - follower.Match > allowed))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Adopts the configuration change of an applied entry. An illegal change has no effect; only an
    /// unchecked proposal can bring one.</summary>
    private void ApplyChange(ConfigurationChange change)
    {
        ChangeResult outcome = ConfigurationChanger.Apply(_configuration, change);
        if (outcome.IsPossible)
            AdoptConfiguration(outcome.Configuration);
    }

    private void AdoptConfiguration(MemberConfiguration configuration)
    {
        _configuration = configuration;
        _configurationIndex = _applied;
        _tally.Reconfigure(configuration);
        _progress.Reconfigure(configuration, _log.LastIndex);
        if (_role != RaftRole.Leader)
            return;
        if (!IsVoter && _options.StepDownOnRemoval)
        {
            BecomeFollower(_term);
            return;
        }

        if (!configuration.IsVoter(_transferee))
            EndTransfer();
        if (!configuration.IsEmpty)
            CommitDurableOnQuorum();
        // Probe new members now, so that the entry that leaves a joint configuration goes to members known to follow.
        Replicate();
    }

    /// <summary>Leaves a joint configuration as soon as it is in force, if the change asked for that (thesis, section 4.3).</summary>
    private void LeaveJointIfDue()
    {
        bool isDue = _role == RaftRole.Leader && _configuration.AutoLeave && _applied >= _pendingChange && CheckProposal() is null;
        if (!isDue)
            return;
        AppendOwn(ConfigurationChange.Leave);
        _pendingChange = _log.LastIndex;
    }

    /// <summary>Whether a configuration change is committed but not applied, so that this member does not know yet who votes.</summary>
    private bool HasUnappliedChange()
    {
        for (LogIndex index = LogIndex.Max(_applied, _log.BaseIndex).Next; index <= _commit; index = index.Next)
        {
            if (_log[index].Payload is ConfigurationChange)
                return true;
        }

        return false;
    }
}
