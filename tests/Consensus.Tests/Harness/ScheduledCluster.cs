using Aurigraph.Conformance.Schedules;

namespace Aurigraph.Consensus.Tests.Harness;

/// <summary>Puts a cluster, with all its checks, under the schedules of the fuzzer.</summary>
internal static class ScheduledCluster
{
    /// <summary>Hands the members and their messages to a schedule. It also gets the faults that only this harness has.</summary>
    public static CoreSchedule Of(Cluster cluster, ulong seed, bool isStorm)
    {
        SeededGenerator draw = new SeededGenerator(seed).Derive("schedule");
        Member[] members = [.. cluster.Machines.Select(machine => new Member(cluster, machine, draw))];
        int Any() => 1 + (int)draw.NextInt64(members.Length);
        var schedule = new CoreSchedule(draw, members, new ScheduleOptions
        {
            IsStorm = isStorm,
            MoreEvents =
            [
                (isStorm ? 0 : 1, () => cluster.Refuse(Any(), Any())),
                (isStorm ? 1 : 2, cluster.AcceptAll),
                (1, () => cluster.Isolate(Any(), Any())),
                (3, cluster.Heal),
                (1, () => members[Any() - 1].Do(core => core.ForgetLeader())),
                (1, () => members[Any() - 1].Do(core => core.Propose(new TestPayload(0, size: 250)))),
            ],
        });
        cluster.Carrier = message => schedule.Send(new Envelope(message));
        return schedule;
    }

    private sealed class Member(Cluster cluster, Machine machine, SeededGenerator draw) : IScheduledMember
    {
        public NodeId Id => machine.Id;

        public bool IsUp => machine.IsUp;

        public bool Leads => IsUp && machine.Core.Role == RaftRole.Leader;

        public Term Term => IsUp ? machine.Core.Term : Term.Zero;

        public bool IsBusy => IsUp && machine.Disk.UnderWay > 0;

        public MemberConfiguration Configuration => IsUp ? machine.Core.Configuration : machine.Options.Configuration;

        public void Start()
        {
            if (!IsUp)
                cluster.Restart(Id.Number);
        }

        public void Crash(int writesKept, bool isDamaging = false)
        {
            if (IsUp)
                cluster.Crash(Id.Number, writesKept, appliedKept: draw.NextInt64(2) == 0 ? int.MaxValue : (int)draw.NextInt64(10));
        }

        public void Advance(Duration elapsed) => Do(core => core.Advance(elapsed));

        public void Receive(Envelope envelope) => Do(core => core.Step(envelope.Message));

        public void Do(Action<HyperRaft> input)
        {
            if (IsUp)
                cluster.Do(Id.Number, input);
        }

        public void Read()
        {
            if (IsUp)
                cluster.Read(Id.Number);
        }

        public void Work()
        {
            if (IsBusy)
                cluster.CompleteWrite(Id.Number);
        }

        public void Compact(long kept)
        {
            if (IsUp)
                cluster.Compact(Id.Number, machine.Core.AppliedIndex - kept);
        }
    }
}
