using System.Collections.Concurrent;
using System.Net;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Tests;
using Aurigraph.Runs.Tests.Jobs;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Tests.Workers;

/// <summary>A worker that offers its machine, and its coordinators in this process, over real sockets.</summary>
[Trait("Category", "live")]
public sealed class HostWorkerTests
{
    [Fact]
    public async Task A_worker_is_a_host_for_one_command_and_runs_jobs_on_its_own_port_for_the_next()
    {
        using var end = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        using var folder = new ScenarioFolder();
        int port = FreePorts.Find(2)!.Value;
        (IPEndPoint address, IPEndPoint listen) = (new(IPAddress.Loopback, port), new(IPAddress.Loopback, port + 1));
        ConcurrentQueue<string> log = [];
        var settings = new ClusterSettings([typeof(EchoJob)], TimeSpan.FromMinutes(3), log.Enqueue);
        var worker = new Worker(address, new LocalRunner(1), settings) { Host = new HostOffer("h1", folder.Path), Listen = listen };
        Task working = worker.RunAsync(end.Token);

        using (var cluster = new HostCluster(address, settings))
        {
            JoinedHost host = Assert.Single(await cluster.AwaitAsync(["h1"], end.Token));
            Assert.True(await host.PingAsync());
            MemberSystems.RequireFree(listen); // It is that of the first node.
        }
        await using var coordinator = new Coordinator(address, settings);

        Assert.Equal("a", await coordinator.RunAsync(new EchoJob("a"), end.Token));
        Assert.Contains(log, line => line.Contains($"at {listen} joined and runs", StringComparison.Ordinal));
        Assert.DoesNotContain(log, line => line.Contains("lost", StringComparison.Ordinal));
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => working);
    }
}
