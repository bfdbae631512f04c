using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Clusters;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Two nodes whose packets are delayed, so that the kernel's buffers count. The long round trip lets a small load fill them.
/// These tests run alone, because this process carries the packets.</summary>
[Trait("Category", "live")]
[Collection(SerialCollection.Name)]
public sealed class DistantNodesTests(ITestOutputHelper output)
{
    private const int Validator = 1, Business = 2;
    private const double OfferedTps = 500;

    /// <summary>Transactions of 16 KB that 4 MiB hold, in each round trip of 0.8 s.</summary>
    private const double DefaultBufferTps = (4 << 20) / 16e3 / 0.8;

    private static string Far => $$"""
        schema: aurigraph.sim/1
        name: far
        warmup: 20s
        duration: 15s
        drain: 2s
        deployment:
          hosts:
            - { id: host-1, cores: 2, memory: 8GB, address: {{DelayedHosts.AddressOf(Validator)}} }
            - { id: host-2, cores: 2, memory: 8GB, address: {{DelayedHosts.AddressOf(Business)}} }
          containers:
            - { role: validator, cores: 2, memory: 4GB, host: host-1 }
            - { role: business, cores: 2, memory: 4GB, host: host-2 }
        network: { default: { latency: 400ms }, window: 64MB, peerBuffer: 128MB }
        consensus: { electionTimeout: 3s, heartbeat: 300ms }
        batching: { maxDelay: 100ms }
        crypto: { scheme: none }
        storage: { state: memory }
        workload: { transactionSize: 16KB, stages: [ { rate: 500/s, for: rest } ] }
        """;

    [Requires(typeof(DelayedHosts), "curl", "sysctl")]
    public async Task With_the_default_buffers_nodes_warn_and_miss_the_load()
    {
        (double tps, int warnings) = await DriveAsync("-w", "net.ipv4.tcp_wmem=4096 16384 4194304");

        Assert.Equal(2, warnings);
        Assert.InRange(tps, 1, DefaultBufferTps);
    }

    [Requires(typeof(DelayedHosts), "curl", "sysctl")]
    public async Task With_the_kernel_settings_of_their_rollout_nodes_sustain_the_load()
    {
        (double tps, int warnings) = await DriveAsync("-p", "./sysctl.conf");

        Assert.Equal(0, warnings);
        Assert.InRange(tps, 0.85 * OfferedTps, 1.2 * OfferedTps);
    }

    /// <summary>Runs sysctl in the network namespace and the folder of each host, and then the nodes under load.</summary>
    private async Task<(double Tps, int Warnings)> DriveAsync(params string[] sysctl)
    {
        using var hosts = new DelayedHosts(TimeSpan.FromMilliseconds(400));
        using var folder = ScenarioFolder.With("far.yaml", Far);
        (await folder.RunAsync("rollout", "far.yaml")).Exits(0);
        string FolderOf(int host) => folder[$"results/far-rollout/hosts/host-{host}"];
        CommandProcess Start(int host, string node)
        {
            TwoHosts.Run([.. hosts.Launcher(host), "env", "-C", FolderOf(host), "sysctl", .. sysctl]);
            return CommandProcess.StartThrough(hosts.Launcher(host), FolderOf(host), "node", "--config", "scenario.yaml", "--id", node);
        }

        using CommandProcess validator = Start(Validator, "validator-1"), business = Start(Business, "business-1");
        string address = DelayedHosts.AddressOf(Business);
        string ask = $"curl --silent --fail --noproxy '*' http://{address}:7605/q/health/ready || true";
        await Eventually.HoldsAsync(() => TwoHosts.Run([.. hosts.Launcher(Business), "sh", "-c", ask]).Length > 0, () => business.LastSaid);
        using var driver = CommandProcess.StartThrough(
            hosts.Launcher(Business), FolderOf(Business), "drive", "scenario.yaml", "--target", $"business-1={address}:7604", "--json");
        string figures = (await driver.EndAsync()).Output;
        output.WriteLine(figures);
        return ((double)JsonNode.Parse(figures)!["acknowledgedTps"]!, new[] { validator, business }.Count(node => node.HasSaid("net.ipv4.tcp_wmem")));
    }
}
