using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Schedules;

/// <content>The single events and their weights.</content>
public sealed partial class CoreSchedule
{
    private (int Weight, Action Fire)[] Events(bool storm, bool changesMembers) =>
    [
        (storm ? 24 : 30, () => Deliver(0)),
        (18, () => Deliver(Below(Math.Max(1, _inTransit.Count)))),
        (22, () => Work(Any())),
        (storm ? 1 : 6, RunUndisturbed),
        (storm ? 4 : 9, () => Pass(Any(), Duration.FromMilliseconds(Below(60)))),
        (4, () => Pass(Any(), ElectionTimeoutMin * 2)),
        (storm ? 5 : 1, HoldElection),
        (storm ? 4 : 8, Propose),
        (6, () => Repeat(Below(Math.Max(1, _inTransit.Count)))),
        (storm ? 4 : 3, () => Lose(Below(Math.Max(1, _inTransit.Count)))),
        (storm ? 4 : 3, () => Any().Crash(writesKept: Below(4), isDamaging: Below(8) == 0)),
        (storm ? 6 : 4, () => Any().Start()),
        (storm ? 4 : 2, () => Reboot(Any())),
        (1, () => _cutOff = Any().Id),
        (2, () => _cutOff = NodeId.None),
        (changesMembers ? 3 : 0, ChangeMembers),
        (2, () => Any().Compact(Below(5))),
        (1, () => Leader?.Do(core => core.TransferLeadership(Any().Id))),
        (3, () => (Below(2) == 0 ? Leader : Any())?.Read()),
        (1, () => Any().Do(core => core.ReportUnreachable(Any().Id))),
        (2, RunSequence),
    ];

    /// <summary>Lets one random event happen.</summary>
    public void Step()
    {
        int choice = Below(_totalWeight);
        foreach ((int weight, Action fire) in _events)
        {
            choice -= weight;
            if (choice < 0)
            {
                fire();
                break;
            }
        }
        while (_lost.TryDequeue(out ProtocolMessage? lost))
            Report(lost, delivered: false);
    }

    private IScheduledMember Member(NodeId id) => _members[id.Number - 1];

    private void Deliver(int position)
    {
        if (position >= _inTransit.Count)
            return;
        Envelope envelope = _inTransit[position];
        _inTransit.RemoveAt(position);
        IScheduledMember receiver = Member(envelope.Message.To);
        receiver.Receive(envelope);
        Report(envelope.Message, delivered: receiver.IsUp);
    }

    private void Repeat(int position)
    {
        if (position < _inTransit.Count)
            _inTransit.Add(_inTransit[position]);
    }

    private void Lose(int position)
    {
        if (position >= _inTransit.Count)
            return;
        _lost.Enqueue(_inTransit[position].Message);
        _inTransit.RemoveAt(position);
    }

    /// <summary>Tells the sender of a snapshot whether it arrived.</summary>
    private void Report(ProtocolMessage message, bool delivered)
    {
        if (message is SnapshotRequest)
            Member(message.From).Do(core => core.ReportSnapshot(message.To, delivered));
    }

    /// <summary>Advances the clock of a member, or of all members where leases rely on synchronous clocks.</summary>
    private void Pass(IScheduledMember member, Duration time)
    {
        foreach (IScheduledMember own in _options.HasLeases ? _members : [member])
            own.Advance(time);
    }

    /// <summary>Proposes one to three entries to the leader, if there is one.</summary>
    public void Propose()
    {
        IScheduledMember? leader = Leader;
        for (int count = 1 + Below(3); count > 0; count--)
        {
            var payload = new NumberedPayload(++_proposals);
            leader?.Do(core => core.Propose(payload));
        }
    }

    /// <summary>Proposes up to three steps, directly or through a joint configuration, or to leave one.</summary>
    private void ChangeMembers()
    {
        if (Leader is not { } leader)
            return;
        ConfigurationChange change = leader.Configuration.IsJoint && Below(2) == 0
            ? ConfigurationChange.Leave
            : new ConfigurationChange(Enumerable.Range(0, 1 + Below(3)).Select(_ => new MemberChange((MemberChangeKind)Below(3), Any().Id)),
                (ChangeTransition)Below(3));
        leader.Do(core => core.ProposeChange(change));
    }

    private void RunUndisturbed()
    {
        for (int i = Below(16); i >= 0; i--)
        {
            Deliver(0);
            Work(_members[i % _members.Length]);
        }
    }

    /// <summary>Completes a write. The slow member completes one where others complete six.</summary>
    private void Work(IScheduledMember member)
    {
        if (member.Id != _slow || Below(6) == 0)
            member.Work();
    }

    /// <summary>A short power failure.</summary>
    private void Reboot(IScheduledMember member)
    {
        member.Crash(writesKept: Below(3) / 2);
        member.Start();
    }

    /// <summary>Makes one or two members time out and delivers all messages about votes, possibly with power failures. Appends stay in
    /// transit.</summary>
    private void HoldElection()
    {
        for (int candidates = 1 + (Below(3) / 2); candidates > 0; candidates--)
            Pass(Any(), ElectionTimeoutMin * 2);
        Vote(withCrashes: Below(2) == 0);
    }

    private void Vote(bool withCrashes)
    {
        for (int i = 0; i < 60; i++)
        {
            if (withCrashes && Below(12) == 0)
                Reboot(Any());
            int vote = _inTransit.FindIndex(m => IsAboutVotes(m.Message));
            if (vote >= 0 && Below(12) == 0)
                Repeat(vote);
            if (vote >= 0)
                Deliver(vote);
            else
                Work(_members[i % _members.Length]);
        }
    }

    private static bool IsAboutVotes(ProtocolMessage message) =>
        message is VoteRequest or VoteResponse or PreVoteRequest or PreVoteResponse or TimeoutNow;
}
