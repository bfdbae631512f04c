using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus.Membership;

namespace Aurigraph.Fuzzing.Cores;

/// <content>Voters lose their disks one at a time, and the leader adds them back with their new disk generation.</content>
internal sealed partial class WatchedCores
{
    private long _diskGenerations;

    /// <summary>Makes a voter lose its disk. This happens only while every member knows the current disk generation of every voter, so that
    /// the other voters still form a quorum with its memory.</summary>
    private void LoseDisk()
    {
        CoreMember member = _members[Below(_members.Length)];
        if (member.Configuration.IsVoter(member.Id) && _members.All(m => m.Configuration.Voters.Count >= 3
            && m.Configuration.Members.All(n => m.Configuration.DiskGenerationOf(n) == _members[n.Number - 1].DiskGeneration)))
            member.LoseDisk(++_diskGenerations);
    }

    /// <summary>Lets the leader add a member with a new disk generation, first as a learner and then as a voter. Sometimes it requests both
    /// in one step, which must be refused.</summary>
    private void Readmit()
    {
        if (_schedule.Leader is not { } leader)
            return;
        MemberConfiguration members = leader.Configuration;
        foreach (CoreMember member in _members.Where(m => members.Contains(m.Id)))
        {
            if (members.DiskGenerationOf(member.Id) != member.DiskGeneration)
                Propose(leader, Below(4) == 0 ? MemberChangeKind.AddVoter : MemberChangeKind.AddLearner, member);
            else if (members.IsLearner(member.Id))
                Propose(leader, MemberChangeKind.AddVoter, member);
        }
    }

    private static void Propose(IScheduledMember leader, MemberChangeKind kind, CoreMember member)
    {
        var change = new ConfigurationChange([new MemberChange(kind, member.Id, member.DiskGeneration)]);
        leader.Do(core => core.ProposeChange(change));
    }
}
