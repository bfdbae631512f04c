using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Planning;

public sealed class UpgradeTests
{
    private static readonly string[] Placed =
    [
        "deployment.hosts=[{id: a, cores: 8, memory: 8GB, nic: 1Gbps, disk: {bandwidth: 200MB/s}}, {id: b, cores: 8, memory: 8GB}]",
        "deployment.containers=[{role: validator, count: 3, host: a, cores: 2, memory: 2GB}, "
            + "{role: business, count: 2, host: b, cores: 2, memory: 2GB, volume: {size: 50GB, bandwidth: 100MB/s}}]",
    ];

    private static readonly Design Now = new(Given.Catalog("quickstart", Placed), [3, 2]);

    public static TheoryData<string> Names => [.. Changes.Keys];

    private static Dictionary<string, Change> Changes => new(StringComparer.Ordinal)
    {
        ["cores"] = Upgrade.OnLargerHosts(Upgrade.Cores(2)),
        ["memory"] = Upgrade.Memory(2),
        ["nics"] = Upgrade.Nics(nic => new Bandwidth(2 * nic.BytesPerSecond)),
        ["disks"] = Upgrade.Disks(_ => NamedDisk.All[^1].Model),
    };

    [Theory]
    [MemberData(nameof(Names))]
    public void The_keys_of_a_change_give_the_changed_design(string name)
    {
        IReadOnlyList<PlanChange> keys = Now.Apply(Changes[name]);
        var read = new Design(Given.Catalog("quickstart", [.. Placed, .. PlanChange.Briefly(keys, Now)]), Now.Counts);

        Assert.NotEmpty(keys);
        Assert.Equal(DesignKey.Values(Changes[name](Now)), DesignKey.Values(read));
    }

    [Fact]
    public void A_change_of_one_container_applies_to_its_entry_and_its_host_grows_for_all_of_them() => Assert.Equal(
        ["deployment.hosts[0].memory=12GB", "deployment.containers[0].memory=4GB"],
        Now.Apply(Upgrade.OnLargerHosts(Upgrade.Memory(c => c.Memory * 2, [Now.Experiment.Deployment.Containers[1]])))
            .Select(key => key.Setting));

    [Fact]
    public void A_disk_changes_only_where_its_figure_is_stated()
    {
        Container[] business = [Now.Experiment.Deployment.Containers[^1]];
        Bandwidth faster = new(1e9);

        Assert.Equal(["deployment.containers[1].volume.bandwidth=1GB/s"],
            Now.Apply(Upgrade.Disks(disk => disk with { Writes = faster, Reads = faster }, business)).Select(key => key.Setting));
        Assert.Equal(["costs.diskReadIops=7K/s"],
            Now.Apply(Upgrade.Disks(disk => disk with { ReadIops = 7_000 }, business)).Select(key => key.Setting));
    }
}
