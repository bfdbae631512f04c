using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Scenarios;
using Aurigraph.Worlds.Clients;

namespace Aurigraph.Worlds.Tests.Clients;

public sealed class SubmissionPauseTests
{
    [Fact]
    public void A_slowed_load_keeps_the_size_of_its_groups_if_its_pause_is_slowed_too()
    {
        double atFullSpeed = MeanGroup(tps: 50_000, Duration.FromMilliseconds(1));
        double slowed = MeanGroup(tps: 5_000, Duration.FromMilliseconds(10));

        Assert.InRange(atFullSpeed, 48, 52);
        Assert.InRange(slowed, 48, 52);
    }

    private static double MeanGroup(int tps, Duration pause)
    {
        ExperimentDefinition experiment = ScenarioReader.Read("baseline",
            ["warmup=0s", "duration=2s", $"workload.stages=[{{rate: {tps}/s, for: rest}}]", "workload.client.failover=true"]).Experiment!;
        var node = new CountingNode(pause);

        _ = new TransactionLoad(node, node, experiment, [NodeId.Business(1)], new SeededGenerator(1));
        node.RunUntil(VirtualTime.Zero + experiment.LoadTime);

        return node.GroupSizes.Average();
    }

    private sealed class CountingNode(Duration pause) : IClientClock, IClientNetwork
    {
        private readonly PriorityQueue<Action, long> _due = new();

        public List<int> GroupSizes { get; } = [];

        public VirtualTime Now { get; private set; }

        public Duration Latency => Duration.Zero;

        public Duration SendingTime => Duration.Zero;

        public bool Pauses => true;

        public Duration Pause => pause;

        public bool ChecksReadiness => false;

        public NodeId Leader => NodeId.None;

        public void RunUntil(VirtualTime end)
        {
            while (_due.TryDequeue(out Action? action, out long at) && at <= end.Nanoseconds)
            {
                Now = new VirtualTime(at);
                action();
            }
        }

        public void At(VirtualTime time, Action action) => _due.Enqueue(action, time.Nanoseconds);

        public bool Serves(NodeId node) => true;

        public bool IsConnected(NodeId node) => true;

        public bool? IsReady(NodeId node) => true;

        public Duration? DownFor(NodeId node) => null;

        public bool LeavesOut(TransactionGroup group) => false;

        public TransactionGroup Make(NodeId node, TransactionGroup group) => group;

        public void Send(NodeId node, TransactionGroup group) => GroupSizes.Add(group.Count);

        public void NoteCopies(NodeId node, TransactionGroup group) => Assert.Fail("Nothing is sent twice.");

        public void Refuse(NodeId node, TransactionGroup group) => Assert.Fail("The node is always ready.");
    }
}
