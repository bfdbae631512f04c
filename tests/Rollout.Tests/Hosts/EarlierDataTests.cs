using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class EarlierDataTests : IDisposable
{
    private const string Archive = "/mnt/data/aurigraph-kept-slim-container-1";

    private const string OnDisk = """
        schema: aurigraph.sim/1
        name: kept
        deployment:
          hosts:
            - { id: a, cores: 8, memory: 8GB, address: 127.0.0.2, dataPath: /mnt/data }
            - { id: b, cores: 8, memory: 8GB, address: 127.0.0.3 }
          containers:
            - { role: validator, nodes: 3, cores: 1, memory: 2GB, host: a }
            - { role: business, cores: 1, memory: 1GB, host: b }
            - { role: slim, host: a, cores: 1, memory: 1GB }
        workload: { stages: [ { rate: 100/s, for: rest } ] }
        """;

    private static readonly string InUsualPlaces = With(", dataPath: /mnt/data", "");

    private readonly PretendMachine _machine = new();

    public EarlierDataTests() => _machine.Mount("/mnt/data", 500);

    public void Dispose() => _machine.Dispose();

    [RequiresTheory("numfmt")]
    [InlineData("systemd", 0, true)]
    [InlineData("systemd", 0, false)]
    [InlineData("compose", 0, true)]
    [InlineData("compose", 1000, true)]
    public async Task A_host_that_has_run_gets_an_empty_folder_only_if_told_to(string way, int user, bool hasRecord)
    {
        _machine.User = user;
        await RunBeforeAsync(OnDisk, way, hasRecord);
        Directory.Delete(_machine[Archive], recursive: true);

        await _machine.RefusesAsync(OnDisk, "a", $"{way} --any-disk", $"has run here before, but its data is no longer in {Archive}.");
        Assert.Contains("warning: a: slim-", await _machine.StartsAsync(OnDisk, "a", $"{way} --without-data"), StringComparison.Ordinal);
        Assert.DoesNotContain("warning", await _machine.StartsAsync(OnDisk, "a", way), StringComparison.Ordinal);
    }

    [Requires("numfmt")]
    public async Task The_folder_that_Docker_makes_for_a_missing_disk_is_not_taken_for_the_data()
    {
        await _machine.StartsAsync(OnDisk, "a", "compose");
        File.Delete(_machine[$"{Archive}/log"]);
        await Tool.RunAsync("chmod", _machine[Archive], "755", ".");

        await _machine.RefusesAsync(OnDisk, "a", "compose", "slim-container-1 has run here before");
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd", true, true)]
    [InlineData("systemd", true, false)]
    [InlineData("compose", true, false)]
    [InlineData("compose", false, false)]
    public async Task The_data_of_a_container_that_left_the_host_is_not_abandoned(string way, bool hasPath, bool hasRecord)
    {
        string before = hasPath ? OnDisk : InUsualPlaces;
        string after = before.Replace("slim, host: a", "slim, host: b", StringComparison.Ordinal);
        await RunBeforeAsync(before, way, hasRecord);

        await _machine.RefusesAsync(after, "a", way, "does not run slim-container-1 here", "add --without-data");
        await _machine.StartsAsync(after, "a", $"{way} --without-data");
        Assert.DoesNotContain("warning", await _machine.StartsAsync(after, "a", way), StringComparison.Ordinal);
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd", "", "/var/lib/private/aurigraph-kept-#", false)]
    [InlineData("compose", "", "/docker/volumes/aurigraph-kept-a_#-data", false)]
    [InlineData("systemd", ", dataPath: /mnt/old/ledger", "/mnt/old/ledger/aurigraph-kept-#", false)]
    [InlineData("compose", ", dataPath: /mnt/old/ledger", "/mnt/old/ledger/aurigraph-kept-#", true)]
    public async Task Nodes_start_on_a_new_data_path_once_their_data_is_there(string way, string path, string place, bool hasRecord)
    {
        await RunBeforeAsync(With(", dataPath: /mnt/data", path), way, hasRecord);

        foreach (string container in (string[])["validator-container-1", "slim-container-1"])
        {
            (string from, string to) = (place.Replace("#", container, StringComparison.Ordinal), $"/mnt/data/aurigraph-kept-{container}");
            await _machine.RefusesAsync(OnDisk, "a", way, $"mv -T {from} {to}\n");
            Directory.Move(_machine[from], _machine[to]);
        }
        await _machine.StartsAsync(OnDisk, "a", way);
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd", "compose")]
    [InlineData("compose", "systemd")]
    public async Task A_change_between_systemd_and_Compose_leaves_no_data_behind(string before, string after)
    {
        await _machine.StartsAsync(InUsualPlaces, "a", before);

        await _machine.RefusesAsync(InUsualPlaces, "a", after, "the data of slim-container-1 is still in");
    }

    [RequiresTheory("numfmt")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_container_may_gain_nodes_but_does_not_lose_one_unnoticed(bool hasRecord)
    {
        await RunBeforeAsync(OnDisk, "systemd", hasRecord);

        await _machine.RefusesAsync(With("nodes: 3", "nodes: 2"), "a", "systemd", "validator-container-1 no longer runs validator-3");
        await _machine.StartsAsync(With("nodes: 3", "nodes: 4"), "a", "systemd");
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd")]
    [InlineData("compose")]
    public async Task Other_hosts_and_networks_on_the_machine_are_no_obstacle(string way)
    {
        await _machine.StartsAsync(With("name: kept", "name: kept-2"), "a", way);
        await RunBeforeAsync(OnDisk, way, hasRecord: false);

        Assert.DoesNotContain("warning", await _machine.StartsAsync(OnDisk, "b", way), StringComparison.Ordinal);
        Assert.DoesNotContain("warning", await _machine.StartsAsync(OnDisk, "a", way), StringComparison.Ordinal);
    }

    private static string With(string old, string changed) => OnDisk.Replace(old, changed, StringComparison.Ordinal);

    /// <summary>The scripts of releases before 0.5.0 leave no record.</summary>
    private async Task RunBeforeAsync(string scenario, string way, bool hasRecord)
    {
        await _machine.StartsAsync(scenario, "a", way);
        if (!hasRecord)
            File.Delete(_machine["/etc/aurigraph/kept/a/data-places"]);
    }
}
