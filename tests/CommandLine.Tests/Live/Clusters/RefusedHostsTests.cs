using System.Net;
using System.Net.Sockets;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Network;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>What a run on a cluster names before anything starts, on loopback.</summary>
[Trait("Category", "live")]
[Collection(ThreeHostsTests.Lane)]
public sealed class RefusedHostsTests : IDisposable
{
    private const string OnOneHost = "deployment.containers[*].host=h1";

    private readonly ClusterFolder _folder = new();
    private readonly string _address = $"127.0.0.1:{FreePorts.Find(1)}";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_host_without_a_worker_is_named_with_the_command_that_starts_one()
    {
        await RefusedAsync(Run("--wait", "1s"), "No worker has joined for hosts h1, h2, h3", $"worker --join {_address} --as-host ID");
    }

    [Fact]
    public async Task Two_workers_with_one_ID_are_refused()
    {
        CommandProcess run = Run();
        Work("h2");
        Work("h2");

        await RefusedAsync(run, "Two workers are host h2");
    }

    [Theory]
    [InlineData("deployment.hosts[0].memory=1000GB", "deployment.containers[0].memory=999GB", "of memory, and it has")]
    [InlineData("deployment.hosts[0].cores=1024", "deployment.containers[0].cores=1000", "they need 1004 cores")]
    public async Task A_host_that_is_smaller_than_its_containers_is_refused(string host, string container, string cause)
    {
        Work("h1");

        await RefusedAsync(Run("--set", OnOneHost, "--set", host, "--set", container), "Host h1 is smaller than its containers", cause);
    }

    [Fact]
    public async Task A_port_in_use_is_named()
    {
        int first = FreePorts.Find(15)!.Value;
        using var taken = new TcpListener(IPAddress.Loopback, first + 7);
        taken.Start();
        Work("h1");

        await RefusedAsync(Run("--set", OnOneHost, "--set", $"live.basePort={first}"), $"On host h1: port {first + 7} of 127.0.0.1");
    }

    [Fact]
    public async Task Workers_whose_ports_overlap_are_named()
    {
        int first = FreePorts.Find(15)!.Value;
        foreach (int host in (int[])[1, 2, 3])
        {
            _folder.Start([],
                "worker", "--join", _address, "--as-host", $"h{host}", "--secret", "secret", "--listen", $"127.0.0.1:{first + (3 * host)}");
        }

        await RefusedAsync(Run(), $"business-1 and validator-2 would both listen on 127.0.0.1:{first + 6}");
    }

    [Fact]
    public async Task A_wrong_secret_ends_the_worker_and_the_coordinator_names_it()
    {
        ClusterSecret.Create(_folder.Files["other"]);
        CommandProcess run = Run();

        await RefusedAsync(Work("h1", "other"), "has another secret");

        await ClusterFolder.UntilAsync(() => run.HasSaid("was refused: it has other credentials"), "the coordinator names it");
    }

    [Fact]
    public async Task Another_release_is_named_on_both_sides()
    {
        CommandProcess run = Run();
        var settings = new ClusterSettings([], TimeSpan.FromMinutes(1), _ => { }) { Build = "0.1.0+old", Secret = _folder.Files["secret"] };
        var worker = new Worker(IPEndPoint.Parse(_address), new LocalRunner(1), settings)
        {
            Host = new HostOffer("h3", _folder.Files.Path),
        };

        ClusterException refusal = await Assert.ThrowsAsync<ClusterException>(() => worker.RunAsync(CancellationToken.None));

        Assert.Contains("is build 0.1.0+old", refusal.Message, StringComparison.Ordinal);
        await RefusedAsync(run, "The worker for host h3", "is build 0.1.0+old");
    }

    [Fact]
    public async Task A_worker_that_offers_no_host_starts_no_node()
    {
        CommandProcess run = Run("--set", OnOneHost);

        CommandProcess worker = _folder.Start([], "worker", "--join", _address, "--secret", "secret");

        await ClusterFolder.UntilAsync(() => worker.HasSaid("A live run takes only workers with --as-host"), "the worker says why");
        Assert.False(run.HasSaid("has joined from"));
    }

    private async Task RefusedAsync(CommandProcess command, params string[] parts)
    {
        CommandOutcome outcome = await command.EndAsync();

        Assert.True(outcome.ExitCode == 2, outcome.Error);
        Assert.All(parts, part => Assert.Contains(part, outcome.Error, StringComparison.Ordinal));
        Assert.Empty(Directory.GetFiles(_folder.Files.Path, "node.log", SearchOption.AllDirectories));
    }

    private CommandProcess Work(string host, string secret = "secret") =>
        _folder.Start([], "worker", "--join", _address, "--as-host", host, "--secret", secret);

    private CommandProcess Run(params string[] more) =>
        _folder.Start([], ["run", "live.yaml", "--live", "--cluster", "--listen", _address, "--secret", "secret", .. more]);
}
