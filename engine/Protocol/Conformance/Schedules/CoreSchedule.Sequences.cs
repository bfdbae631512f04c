using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Schedules;

/// <content>Sequences of several steps that random single events hardly ever produce. For example, a deposed leader that does not know it
/// yet gets a read, or an absent member returns after the others have compacted their logs.</content>
public sealed partial class CoreSchedule
{
    private void RunSequence()
    {
        if (Leader is not { } leader)
            return;
        IScheduledMember[] others = [.. _members.Where(m => m != leader)];
        IScheduledMember other = others[Below(others.Length)];
        switch (Below(9))
        {
            case 0:
                Depose(leader, other);
                break;
            case 1:
                AnswerLate(leader, other);
                break;
            case 2:
                RestartAndCampaign(leader, other);
                break;
            case 3:
                HandOver(leader, other);
                break;
            case 4:
                CampaignTwice(other);
                break;
            case 5:
                SendSnapshotLate(leader, other);
                break;
            case 6:
                Overwrite(leader, other);
                break;
            default:
                StayAway(leader, other);
                break;
        }
        if (Below(2) == 0)
            _cutOff = NodeId.None;
    }

    /// <summary>Cuts the leader off for longer than voters are bound to it.</summary>
    private void Depose(IScheduledMember leader, IScheduledMember other)
    {
        _cutOff = leader.Id;
        Pass(other, ElectionTimeoutMin);
        TakeOver(leader, other);
    }

    /// <summary>Delivers the answers to the leader's last heartbeats after another member has taken over.</summary>
    private void AnswerLate(IScheduledMember leader, IScheduledMember other)
    {
        Pass(leader, HeartbeatInterval);
        DeliverAll(m => m is Heartbeat && m.From == leader.Id);
        _cutOff = leader.Id;
        Pass(other, ElectionTimeoutMin);
        TakeOver(leader, other);
        DeliverAll(m => m is HeartbeatResponse && m.To == leader.Id);
        leader.Read();
    }

    /// <summary>Cuts one member off from the leader. It campaigns right after the others have restarted.</summary>
    private void RestartAndCampaign(IScheduledMember leader, IScheduledMember other)
    {
        _cutOff = other.Id;
        for (int i = 0; i < 4; i++)
        {
            Pass(leader, HeartbeatInterval);
            Drain(_ => true);
        }
        foreach (IScheduledMember member in _members.Where(m => m != leader && m != other))
            Reboot(member);
        _cutOff = leader.Id;
        TakeOver(leader, other);
    }

    /// <summary>Transfers leadership and cuts the old leader off, so that it does not learn the result.</summary>
    private void HandOver(IScheduledMember leader, IScheduledMember other)
    {
        _cutOff = NodeId.None;
        Pass(leader, HeartbeatInterval);
        Drain(_ => true);
        leader.Do(core => core.TransferLeadership(other.Id));
        if (Below(2) == 0)
            Drain(m => m is AppendRequest or AppendResponse);
        _cutOff = leader.Id;
        DeliverAll(m => m is TimeoutNow);
        TakeOver(leader, other);
    }

    /// <summary>Cuts a member off, possibly the leader with entries that nobody else has, until the entries it lacks exist only in
    /// snapshots. Then the snapshots arrive, some twice, while its disk is slow.</summary>
    private void StayAway(IScheduledMember leader, IScheduledMember other)
    {
        IScheduledMember away = Below(2) == 0 ? leader : _members.First(m => m != leader);
        _cutOff = away.Id;
        for (int count = Below(6); count > 0; count--)
            away.Do(core => core.Propose(new NumberedPayload(++_proposals)));
        for (int writes = Below(4); writes > 0; writes--)
            away.Work();
        if (away == leader && other != leader)
            TakeOver(leader, other);
        for (int rounds = 1 + Below(2); rounds > 0; rounds--)
        {
            Propose();
            Drain(m => m.To != away.Id, m => m == away);
        }
        foreach (IScheduledMember member in _members.Where(m => m != away))
            member.Compact(Below(3));
        _cutOff = NodeId.None;
        _snapshotSent = null;
        for (int i = 0; i < 3; i++)
        {
            Pass(Leader ?? other, HeartbeatInterval);
            Propose();
            Drain(m => m.From == away.Id || m.To == away.Id, Below(2) == 0 ? m => m == away : null);
            if (Below(2) == 0)
                away.Compact(0);
        }
        if (_snapshotSent is null)
            return;
        DeliverLate(_snapshotSent);
        if (Leader is { } old && old != away)
        {
            IScheduledMember third = _members.First(m => m != old && m != away);
            _cutOff = old.Id;
            Pass(third, ElectionTimeoutMin);
            TakeOver(old, third);
        }
    }

    /// <summary>Delivers a snapshot late. Meanwhile the member, whose answers were lost, has received the entries in it and more.</summary>
    private void SendSnapshotLate(IScheduledMember leader, IScheduledMember away)
    {
        Drain(_ => true);
        for (int count = 3; count > 0; count--)
            leader.Do(core => core.Propose(new NumberedPayload(++_proposals)));
        IScheduledMember witness = _members.First(m => m != leader && m != away);
        DeliverFirst(m => m is AppendRequest && m.From == leader.Id && m.To == witness.Id);
        Drain(m => m is AppendResponse && m.From == witness.Id, m => m == away);
        leader.Compact(0);
        leader.Do(core => core.ReportUnreachable(away.Id));
        Envelope? late = _inTransit.Find(m => m.Message is SnapshotRequest && m.Message.To == away.Id);
        Drain(m => (m is AppendRequest { Entries.IsEmpty: false } && m.To == away.Id) || (m is AppendResponse && m.From == away.Id));
        if (late is null)
            return;
        DeliverLate(late);
        _cutOff = leader.Id;
        Pass(witness, ElectionTimeoutMin);
        TakeOver(leader, witness);
    }

    private void DeliverLate(Envelope late)
    {
        _inTransit.Remove(late);
        _inTransit.Add(late);
        Deliver(_inTransit.Count - 1);
        IScheduledMember receiver = Member(late.Message.To);
        for (int i = 0; i < 3; i++)
            receiver.Work();
    }

    /// <summary>A candidate with a slow disk loses power before its own vote is durable. It then campaigns again in the same term with the
    /// votes it had.</summary>
    private void CampaignTwice(IScheduledMember candidate)
    {
        Pass(candidate, ElectionTimeoutMin);
        candidate.Do(core => core.Campaign());
        for (int i = 0; i < 3; i++)
        {
            Drain(m => IsAboutVotes(m) && m.To != candidate.Id, m => m == candidate);
            foreach (Envelope vote in _inTransit.Where(m => m.Message is VoteResponse && m.Message.To == candidate.Id).ToArray())
                _inTransit.Add(vote);
            DeliverFirst(m => IsAboutVotes(m) && m.To == candidate.Id);
        }
        candidate.Do(core => core.Propose(new NumberedPayload(++_proposals)));
        DeliverFirst(m => m is AppendRequest && m.From == candidate.Id);
        candidate.Crash(writesKept: 0);
        candidate.Start();
        candidate.Do(core => core.Campaign());
        Vote(withCrashes: false);
        candidate.Do(core => core.Propose(new NumberedPayload(++_proposals)));
    }

    /// <summary>The next leader overwrites entries that its predecessor sent only to one member, while the slow disk of that member is
    /// still writing them.</summary>
    private void Overwrite(IScheduledMember leader, IScheduledMember other)
    {
        IScheduledMember[] rest = [.. _members.Where(m => m != leader && m != other)];
        IScheduledMember slow = rest[Below(rest.Length)];
        Propose();
        Drain(m => m.From == leader.Id && m.To == slow.Id, _ => true);
        _cutOff = leader.Id;
        Pass(other, ElectionTimeoutMin);
        other.Do(core => core.Campaign());
        Drain(IsAboutVotes, m => m == slow);
        Propose();
        IScheduledMember witness = rest[Below(rest.Length)];
        foreach (Envelope append in _inTransit.Where(m => m.Message is AppendRequest && m.Message.To == slow.Id).ToArray())
            _inTransit.Add(append);
        Drain(m => m is AppendRequest or AppendResponse && m.From != leader.Id, m => m == slow || m == witness);
        for (int i = 0; i < 3; i++)
        {
            slow.Work();
            Drain(m => m.From == slow.Id || m.To == slow.Id, m => m == slow || m == witness);
        }
    }

    /// <summary>Makes another member campaign and commit an entry while the former leader is cut off. Then the former leader gets a
    /// read.</summary>
    private void TakeOver(IScheduledMember leader, IScheduledMember other)
    {
        other.Do(core => core.Campaign());
        Vote(withCrashes: false);
        Propose();
        Drain(m => m.To != leader.Id);
        leader.Read();
    }

    private void DeliverFirst(Func<ProtocolMessage, bool> which)
    {
        if (_inTransit.FindIndex(m => which(m.Message)) is var position and >= 0)
            Deliver(position);
    }

    private void DeliverAll(Func<ProtocolMessage, bool> which)
    {
        for (int most = InTransitMax; most > 0 && _inTransit.FindIndex(m => which(m.Message)) is var position and >= 0; most--)
            Deliver(position);
    }

    /// <summary>Delivers the selected messages and lets members work, except stalled ones, until nothing is left or 200 steps have
    /// passed.</summary>
    private void Drain(Func<ProtocolMessage, bool> which, Func<IScheduledMember, bool>? isStalled = null)
    {
        for (int i = 0; i < 200; i++)
        {
            int position = _inTransit.FindIndex(m => which(m.Message));
            if (position >= 0)
                Deliver(position);
            else if (!_members.Any(m => m.IsBusy && isStalled?.Invoke(m) != true))
                return;
            if (_members[i % _members.Length] is var member && isStalled?.Invoke(member) != true)
                member.Work();
        }
    }
}
