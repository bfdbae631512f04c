using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Testbed.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests;

public sealed class NetworkFaultsTests
{
    private static readonly NodeId A = NodeId.Validator(1);
    private static readonly NodeId B = NodeId.Validator(2);

    private readonly NetworkFaults _faults = new(new Deployment("test", [Container(A), Container(B)], MemoryLimitAction.Kill));

    [Fact]
    public void Overlapping_cuts_end_separately()
    {
        Action first = _faults.Cut((_, _) => true);
        Action second = _faults.Cut((from, _) => from == A);
        first();
        Assert.Equal((true, false), (RuleOf(A)!.IsCutTo, RuleOf(A)!.IsCutFrom));
        second();
        Assert.Null(RuleOf(A));
    }

    [Fact]
    public void The_newest_fault_counts_for_each_property_of_a_link()
    {
        Degrade(Link(Duration.FromMilliseconds(80), 0.1), Duration.Zero);
        Action newest = Degrade(Link(Duration.FromMilliseconds(20), null), Duration.FromSeconds(1));
        Assert.Equal((20, 0.1), (RuleOf(A)!.Latency?.Milliseconds, RuleOf(A)!.Loss));
        newest();
        Assert.Equal(80, RuleOf(A)!.Latency?.Milliseconds);
    }

    [Fact]
    public void A_one_way_fault_delays_only_one_direction_and_both_know_the_round_trip()
    {
        Degrade(Link(Duration.FromMilliseconds(80), null) with { OneWay = true }, Duration.Zero);
        Assert.Equal((80, null), (RuleOf(A)!.Latency?.Milliseconds, RuleOf(A)!.ReturnLatency));
        Assert.Equal((null, 80), (RuleOf(B)!.Latency, RuleOf(B)!.ReturnLatency?.Milliseconds));
    }

    [Fact]
    public void A_link_with_the_same_nodes_at_both_ends_degrades_the_paths_among_them()
    {
        LinkPaths paths = new(new Deployment("test", [Container(A), Container(B)], default), [A, B], [A, B], isOneWay: false);
        _faults.Degrade(Link(Duration.FromMilliseconds(80), null), paths, Duration.Zero);
        Assert.Equal([(A, B), (B, A)], paths.All);
        Assert.Equal((80, 80), (RuleOf(A)!.Latency?.Milliseconds, RuleOf(B)!.Latency?.Milliseconds));
    }

    private Action Degrade(LinkFault fault, Duration now) =>
        _faults.Degrade(fault, new LinkPaths(new Deployment("test", [], default), [A], [B], fault.OneWay), now);

    private PathRule? RuleOf(NodeId node) => _faults.RulesOf(node, Duration.FromSeconds(1)).SingleOrDefault();

    private static LinkFault Link(Duration? latency, double? loss) =>
        new(Duration.Zero, A.ToString(), B.ToString(), latency, loss, null, false, Duration.FromSeconds(5), null, null);

    private static Container Container(NodeId node) => new()
    {
        Id = $"validator-container-{node.Number}", Role = NodeRole.Validator, Nodes = [node], Cores = 1,
        Memory = new ByteCount(1_000_000_000), Processes = 1, RuntimeBase = ByteCount.Zero, Threads = 4, ThreadStack = ByteCount.Zero,
        StateCache = ByteCount.Zero, WriteBuffer = ByteCount.Zero, WriteBuffers = 2,
    };
}
