using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class DataDiskTests
{
    private const string Validator = "/mnt/data/aurigraph-order-validator-container-1";
    private const string Archive = "/mnt/slim-container-1/aurigraph-order-slim-container-1";

    /// <summary>Functions take the place of every program that would change or measure this machine. <c>df</c> gives one answer of
    /// <c>disks</c> after the other.</summary>
    private const string Stubs = """
        for name in systemctl install useradd chown aurigraph-sim prometheus haproxy timeout; do
          eval "$name() { echo $name \"\$@\"; }"
        done
        docker() { case $1 in info) echo /srv/docker ;; volume) [[ -n ${kept:-} ]] && echo "$kept" ;; *) echo docker "$@" ;; esac; }
        id() { echo 0; }
        getent() { false; }
        df() { echo >> asked; echo Size Mounted; echo "${disks[$(wc -l < asked) - 1]}"; }

        """;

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
    [InlineData("a", "compose", "'30000000000 /'", "a: /mnt/data is on a file system of only 30GB, mounted at /.", "Mount it at /mnt/data")]
    [InlineData("a", "systemd", "'490000000000 /mnt/data' '2000000000000 /mnt/slim-container-1'", "only 2.0TB", "stripe them")]
    [InlineData("a", "systemd", "'9000000000000 /mnt' '9000000000000 /mnt'", "has no file system of its own", "volume of slim-container-1")]
    [InlineData("b", "systemd", "'159000000000 /'", "b: /var/lib/private is on", "dataPath of the host b")]
    [InlineData("b", "compose", "'30000000000 /'", "b: /srv/docker/volumes is on", "add --any-disk")]
    public async Task Start_refuses_a_disk_that_is_not_the_ordered_one(string host, string way, string disks, string cause, string remedy)
    {
        (int exit, string said) = await StartAsync($"disks=({disks}); . hosts/{host}/start.sh {way}");

        Assert.Equal(2, exit);
        Assert.StartsWith($"{host}: ", said, StringComparison.Ordinal);
        Assert.Contains(cause, said, StringComparison.Ordinal);
        Assert.Contains(remedy, said, StringComparison.Ordinal);
    }

    [RequiresTheory("numfmt")]
    [InlineData("'410000000000 /mnt/data' '3900000000000 /mnt/slim-container-1'", "", false)]
    [InlineData("'30000000000 /' '30000000000 /'", "--any-disk 5", true)]
    public async Task Start_makes_the_folders_on_disks_that_fit_or_if_told_to(string disks, string options, bool warns)
    {
        (int exit, string said) = await StartAsync($"disks=({disks}); . hosts/a/start.sh systemd {options}");

        Assert.True(exit == 0, said);
        Assert.Contains($"install -d -m 700 {Archive}\nchown -R aurigraph-slim-1: {Archive}\n", said, StringComparison.Ordinal);
        Assert.Equal(warns, said.Contains("warning: /mnt/data is on", StringComparison.Ordinal));
    }

    [Requires("numfmt")]
    public async Task Start_does_not_leave_the_data_of_an_earlier_rollout_behind()
    {
        const string Fitting = "disks=('500000000000 /mnt/data' '4000000000000 /mnt/slim-container-1'); ";

        (int exit, string said) = await StartAsync(Fitting + "kept=/srv/docker/old; . hosts/a/start.sh compose");

        Assert.Equal(2, exit);
        Assert.EndsWith($"mv /srv/docker/old {Validator}\n", said, StringComparison.Ordinal);
        Assert.Contains($"--volume {Validator}:/data", (await StartAsync(Fitting + ". hosts/a/start.sh compose")).Said,
            StringComparison.Ordinal);
    }

    private static async Task<(int ExitCode, string Said)> StartAsync(string call)
    {
        using var written = new WrittenRollout(SmallOrder.Text);
        return await Tool.RunAsync("bash", written["."], "-c", Stubs + call);
    }
}
