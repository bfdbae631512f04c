using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus.Tests.Harness;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Consensus.Tests.Properties;

public sealed class ReplayTests
{
    [Fact]
    [Trait("Category", "property")]
    public void The_same_schedule_gives_the_same_messages_in_the_same_order()
    {
        int messages = 0;
        Gen.Select(Gen.Int[3, 5], Gen.Bool, Gen.ULong).Sample(
            (voters, isStorm, seed) =>
            {
                (ulong Hash, int Messages) first = Trace(voters, isStorm, seed);
                Interlocked.Add(ref messages, first.Messages);
                Assert.Equal(first, Trace(voters, isStorm, seed));
            },
            iter: 100);
        Assert.True(messages > 10_000, "The members exchange messages.");
    }

    private static (ulong Hash, int Messages) Trace(int voters, bool isStorm, ulong seed)
    {
        (ulong Hash, int Messages) trace = (Hash: StableHash.Empty, Messages: 0);
        var cluster = new Cluster(voters);
        cluster.OnSent = message => trace = (StableHash.Mix(trace.Hash, message.TraceHash), trace.Messages + 1);
        CoreSchedule schedule = ScheduledCluster.Of(cluster, seed, isStorm);
        for (int step = 0; step < 300; step++)
            schedule.Step();
        return trace;
    }
}
