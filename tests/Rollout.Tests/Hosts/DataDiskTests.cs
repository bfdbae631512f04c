using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class DataDiskTests
{
    private const string Validator = "/mnt/data/aurigraph-order-validator-container-1";
    private const string Archive = "/mnt/slim-container-1/aurigraph-order-slim-container-1";

    /// <summary>Its archive fills 80 % of its volume, as in a plan.</summary>
    private static readonly string WithRetention = SmallOrder.With("1K/s", "100K/s").Replace("4TB", "3400GB", StringComparison.Ordinal)
        + "storage: { retention: 1d }";

    private readonly SampleRollout _rollout = SampleRollout.Read(SmallOrder.Text);

    [Theory]
    [InlineData("validator-container-1", Validator)]
    [InlineData("slim-container-1", Archive)]
    public void Units_and_containers_keep_their_data_under_the_data_path_or_on_their_volume(string container, string folder)
    {
        string unit = _rollout.Files[$"hosts/a/systemd/aurigraph-order-{container}.service"];

        Assert.All((string[])[$" --data {folder} ", $"\nReadWritePaths={folder}\n", $"\nRequiresMountsFor={folder}\n", "\nUser=aurigraph-"],
            part => Assert.Contains(part, unit, StringComparison.Ordinal));
        Assert.Contains($"{folder}:/var/lib/aurigraph", _rollout.Yaml("hosts/a/docker-compose.yml").List("services", container, "volumes"));
    }

    [Fact]
    public void Without_a_data_path_the_data_stays_where_systemd_and_Docker_keep_it_and_the_user_is_told()
    {
        Assert.Contains("\nDynamicUser=yes\nStateDirectory=aurigraph-order-business-container-1\n",
            _rollout.Files["hosts/b/systemd/aurigraph-order-business-container-1.service"], StringComparison.Ordinal);
        Assert.Contains("business-container-1-data:/var/lib/aurigraph",
            _rollout.Yaml("hosts/b/docker-compose.yml").List("services", "business-container-1", "volumes"));
        Assert.Contains(RolloutWarnings.Of(_rollout.Experiment),
            w => w.StartsWith("No dataPath is set for host b,", StringComparison.Ordinal));
    }

    [Fact]
    public void The_guide_of_a_host_says_what_to_mount() => Assert.All(
        (string[])["| a | `/mnt/data` | 500", "| a | `/mnt/slim-container-1` | 4.0 TB | slim-container-1 |", "stripe", "--any-disk"],
        part => Assert.Contains(part, _rollout.Files["hosts/a/README.md"], StringComparison.Ordinal));

    [RequiresTheory("numfmt")]
    [InlineData("a", "compose", "/", 30, "a: /mnt/data is on a file system of only 30.0GB, mounted at /.", "Mount it at /mnt/data")]
    [InlineData("a", "compose", "/", 9_000, "a: /mnt/data has no file system of its own", "Mount it at /mnt/data")]
    [InlineData("a", "systemd", "/", 9_000, "a: /mnt/data has no file system of its own", "/etc/fstab")]
    [InlineData("a", "systemd", "/mnt", 9_000, "a: the folder /mnt/data does not exist", "Mount it at /mnt/data")]
    [InlineData("a", "systemd", "/mnt/data", 250, "only 250.0GB", "stripe them")]
    [InlineData("a", "systemd", "/mnt/data", 500, "has no file system of its own", "volume of slim-container-1")]
    [InlineData("b", "systemd", "/", 159, "b: /var/lib/private is on", "dataPath of the host b")]
    [InlineData("b", "compose", "/", 30, "b: /docker/volumes is on", "add --any-disk")]
    public async Task Start_refuses_a_disk_that_is_not_the_ordered_one_unless_told_otherwise(
        string host, string way, string mount, double sizeGb, string cause, string remedy)
    {
        using var machine = new PretendMachine();
        machine.Mount(mount, sizeGb);

        await machine.RefusesAsync(SmallOrder.Text, host, way, cause, remedy);
        Assert.Contains("warning: ", await machine.StartsAsync(SmallOrder.Text, host, $"{way} --any-disk 5"), StringComparison.Ordinal);
    }

    [Requires("numfmt")]
    public async Task The_advice_to_mount_a_disk_mentions_the_data_that_it_would_hide()
    {
        using var machine = new PretendMachine();
        await machine.StartsAsync(SmallOrder.Text, "a", "compose --any-disk");

        await machine.RefusesAsync(SmallOrder.Text, "a", "compose", "A mount would hide the data that is already in /mnt/data.");
    }

    [Requires("numfmt")]
    public async Task Two_ordered_disks_cannot_share_a_file_system()
    {
        using var machine = new PretendMachine();
        machine.Mount("/mnt", 9_000);
        Directory.CreateDirectory(machine["/mnt/data"]);

        await machine.RefusesAsync(SmallOrder.Text, "a", "systemd", "/mnt/slim-container-1 has no file system of its own");
    }

    [RequiresTheory("numfmt")]
    [InlineData(2_750, 0)]
    [InlineData(3_100, 0)]
    [InlineData(3_340, 500)]
    public async Task Start_refuses_a_disk_that_would_be_almost_full_before_retention_deletes_anything(double sizeGb, double otherFilesGb)
    {
        using PretendMachine machine = WithDisks(sizeGb, otherFilesGb);

        await machine.RefusesAsync(WithRetention, "a", "systemd", "nodes will store 2.7TB", "storage.retention");
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd", "aurigraph-slim-1:")]
    [InlineData("compose", "1654")]
    public async Task Start_gives_a_folder_to_its_user_once_and_then_leaves_it_alone(string way, string owner)
    {
        using PretendMachine machine = WithDisks(archiveGb: 3_340);

        string first = await machine.StartsAsync(WithRetention, "a", way), second = await machine.StartsAsync(WithRetention, "a", way);

        Assert.Contains($"chown -R {owner} {Archive}\n", first, StringComparison.Ordinal);
        Assert.DoesNotContain("chown", second, StringComparison.Ordinal);
        Assert.DoesNotContain("warning", first + second, StringComparison.Ordinal);
    }

    [Requires("numfmt")]
    public async Task What_the_nodes_have_already_stored_counts_as_room()
    {
        // An archive without retention must be able to fill 16 of these 20 MB.
        string scenario = SmallOrder.With("4TB", "20MB");
        using PretendMachine machine = WithDisks(archiveGb: 0.02, usedGb: 0.004);
        await machine.RefusesAsync(scenario, "a", "systemd", "has room for only 15.0MB");

        byte[] segment = new byte[4_000_000];
        new Random(1).NextBytes(segment);
        Directory.CreateDirectory(machine[Archive]);
        await File.WriteAllBytesAsync(machine[$"{Archive}/segment"], segment);

        await machine.StartsAsync(scenario, "a", "systemd");
    }

    [Theory]
    [InlineData("retention: 1d", false)]
    [InlineData("retention: 27h", true)]
    [InlineData("", true)]
    public void A_stated_disk_that_the_load_would_fill_causes_a_warning(string retention, bool warns) => Assert.Equal(warns,
        RolloutWarnings.Of(SampleRollout.Read(WithRetention.Replace("retention: 1d", retention, StringComparison.Ordinal)).Experiment)
            .Any(w => w.Contains("on the volume of slim-container-1, which has 3.4 TB", StringComparison.Ordinal)));

    private static PretendMachine WithDisks(double archiveGb, double usedGb = 0)
    {
        var machine = new PretendMachine();
        machine.Mount("/mnt/data", 410);
        machine.Mount("/mnt/slim-container-1", archiveGb, usedGb);
        return machine;
    }
}
