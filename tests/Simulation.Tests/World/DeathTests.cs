using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A node that has died does nothing more, even if messages of the same instant wait for it.</summary>
public sealed class DeathTests
{
    [Theory]
    [InlineData("diskError: leader, requests: writes, for: 30ms")]
    [InlineData("diskError: validator-1, requests: writes, for: 30ms")]
    [InlineData("crash: leader, restartAfter: 30ms")]
    public void Nothing_of_a_node_is_recorded_or_sent_between_its_death_and_its_next_start(string fault)
    {
        var watch = new DeathWatch();

        (IReadOnlyList<string> violations, _, _) =
            SimulationRun.Check(Given.Experiment(Scenario(fault)), watch, CancellationToken.None);

        Assert.Empty(violations);
        Assert.InRange(watch.Deaths, 5, int.MaxValue);
        Assert.Empty(watch.AfterDeath);
    }

    [Theory]
    [InlineData("diskError: leader, requests: writes, for: 30ms", "")]
    [InlineData("crash: validator-1, restartAfter: 30ms", "costs: { requestPerTransaction: 400us }")]
    public void Each_transaction_of_nodes_that_die_has_one_outcome(string fault, string costs)
    {
        Throughput counts = Given.Result($"{Scenario(fault)}\n{costs}").Throughput;

        Assert.Equal((0, counts.Submitted), (counts.InFlight, counts.Final + counts.Abandoned + counts.Rejected));
    }

    private static string Scenario(string fault) => $$"""
        warmup: 0s
        duration: 3s
        drain: 20s
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 50ms, heartbeat: 10ms }
        batching: { maxDelay: 1ms }
        workload: { accounts: { count: 1K }, submitTo: validator, stages: [ { rate: 3K/s, for: rest } ] }
        faults: [ { from: 300ms, every: 200ms, until: 2500ms, {{fault}} } ]
        """;

    private sealed class DeathWatch : IEventLog
    {
        private readonly HashSet<NodeId> _dead = [];

        public bool WantsSentMessages => true;

        public int Deaths { get; private set; }

        public List<NodeEvent> AfterDeath { get; } = [];

        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            if (nodeEvent is NodeDied && _dead.Add(nodeEvent.Node))
                Deaths++;
            else if (nodeEvent is Restarted)
                _dead.Remove(nodeEvent.Node);
            else if (_dead.Contains(nodeEvent.Node) && !IsOfTheWorld(nodeEvent))
                AfterDeath.Add(nodeEvent);
        }

        private static bool IsOfTheWorld(NodeEvent nodeEvent) =>
            nodeEvent is Submitted or Rejected { Reason: RejectionReason.Unreachable } or FaultBegan or FaultEnded;
    }
}
