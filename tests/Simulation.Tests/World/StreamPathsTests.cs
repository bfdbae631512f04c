using Aurigraph.Consensus.Streaming;
using Aurigraph.Experiment;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Who sends the committed stream to whom in a scenario. At 100K transactions a second, one copy is 251 Mbit/s.</summary>
public sealed class StreamPathsTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public void Validators_are_ordered_by_host_zone_region_and_latency_whoever_leads(int leader)
    {
        StreamMap map = Map("""
            network: wan-3-regions
            deployment:
              hosts: [ { id: h, zone: a, cores: 8, memory: 8GB } ]
              containers:
                - { role: validator, cores: 2, memory: 1GB, region: ap-northeast }
                - { role: validator, cores: 2, memory: 1GB, region: us-east }
                - { role: validator, cores: 2, memory: 1GB, region: eu-central, zone: b }
                - { role: validator, cores: 2, memory: 1GB, region: eu-central, zone: a }
                - { role: validator, cores: 2, memory: 1GB, region: eu-central, host: h }
                - { role: business, cores: 2, memory: 1GB, region: eu-central, host: h }
            """);
        Assert.Equal([5, 4, 3, 2, 1], Numbers(map.Under(leader == 0 ? NodeId.None : NodeId.Validator(leader)), NodeId.Business(1)));
    }

    [Fact]
    public void Equally_near_followers_share_the_subscribers_and_those_of_a_lost_one()
    {
        PublisherOrder order = Map("""
            deployment:
              containers:
                - { role: validator, count: 4, cores: 2, memory: 1GB }
                - { role: business, count: 6, cores: 2, memory: 1GB }
            """).Under(NodeId.Validator(1));
        Assert.Equal([2, 3, 4, 2, 3, 4], order.Feeds.Select(feed => feed.Publisher.Id.Number));
        Assert.Equal([2, 3, 4, 1], Numbers(order, NodeId.Business(1)));
        Assert.Equal([2, 4, 3, 1], Numbers(order, NodeId.Business(4)));
    }

    [Theory]
    [InlineData(1_000, new[] { 1, 1, 1, 1, 1, 1 })]
    [InlineData(100_000, new[] { 2, 2, 1, 1, 1, 2 })]
    public void A_link_is_filled_with_its_nearest_subscribers_and_the_others_go_further(double tps, int[] publishers)
    {
        StreamMap map = Map("""
            network: { nic: 1Gbps }
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 1GB, region: r, zone: a }
                - { role: validator, count: 2, cores: 2, memory: 1GB, region: s }
                - { role: business, count: 2, cores: 2, memory: 1GB, region: r, zone: b }
                - { role: business, count: 4, cores: 2, memory: 1GB, region: r, zone: a }
            """);
        Assert.Equal(publishers, map.Under(NodeId.Validator(3), tps).Feeds.Select(feed => feed.Publisher.Id.Number));
    }

    [Fact]
    public void A_leader_whose_link_is_full_of_appends_serves_nobody()
    {
        PublisherOrder order = Map("""
            network: { nic: 800Mbps }
            consensus: { dissemination: leader }
            deployment:
              containers:
                - { role: validator, cores: 2, memory: 1GB, zone: a }
                - { role: validator, count: 2, cores: 2, memory: 1GB, zone: b }
                - { role: business, cores: 2, memory: 1GB, zone: a }
            """).Under(NodeId.Validator(1));
        Assert.Equal([2, 3], Numbers(order, NodeId.Business(1)));
    }

    private static IEnumerable<int> Numbers(PublisherOrder order, NodeId subscriber) => order.For(subscriber).Select(v => v.Id.Number);

    private static StreamMap Map(string scenario) =>
        StreamPaths.Of(Given.Experiment("workload: { stages: [ { rate: 100K/s, for: rest } ] }\n" + scenario));
}
