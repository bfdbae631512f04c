using System.Globalization;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Network;
using Aurigraph.Runs.Tests;
using static Aurigraph.CommandLine.Tests.Live.Clusters.ClusterFolder;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A validator and a driver on one host, a business node on another, and a kernel that drops the packets between them.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class DroppedPacketsTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.With("cut.yaml", $$"""
        schema: aurigraph.sim/1
        name: cut
        warmup: 1s
        duration: 10m
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 300ms, heartbeat: 100ms }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        crypto: { scheme: none }
        workload: { accounts: { count: 1K, skew: none }, stages: [ { rate: 100/s, for: rest } ] }
        live:
          listen: 0.0.0.0
          secret: cluster.secret
          addresses:
            - { node: validator-1, at: "{{TwoHosts.AddressOf(1)}}:7600" }
            - { node: business-1, at: "{{TwoHosts.AddressOf(2)}}:7603" }
        """);

    public void Dispose() => _folder.Dispose();

    [Requires(typeof(TwoHosts))]
    public async Task Nodes_and_drivers_give_up_stalled_connections_and_commit_again_after_the_cut()
    {
        ClusterSecret.Create(_folder["cluster.secret"]);
        using var hosts = TwoHosts.Create();
        using CommandProcess validator = Start(hosts, 1, "node", "--config", "cut.yaml", "--id", "validator-1", "--data", "validator");
        using CommandProcess business = Start(hosts, 2, "node", "--config", "cut.yaml", "--id", "business-1", "--data", "business");
        await UntilAsync(() => Committed(hosts) >= 0, "the business node is up");
        using CommandProcess driver = Start(hosts, 1, "drive", "cut.yaml", "--target", $"{TwoHosts.AddressOf(2)}:7604");
        await UntilAsync(() => Committed(hosts) > 0, "a transaction is final");

        hosts.Cut();
        await UntilAsync(() => driver.HasSaid("the connection to business-1 ended"), "the driver gives up its connection");
        await UntilAsync(() => validator.HasSaid("is down: its packets get no answer"), "the validator gives up a lane");
        await UntilAsync(() => business.HasSaid("is down: its packets get no answer"), "the business node gives up a lane");
        double admitted = Metric(hosts, "aurigraph_transactions_admitted_total");
        hosts.Heal();

        await UntilAsync(() => Committed(hosts) > admitted, "the transactions from before the cut and a new one are final");
    }

    private static double Committed(TwoHosts hosts) => Metric(hosts, "aurigraph_transactions_committed_total");

    /// <summary>A metric of the business node; -1 if it does not answer.</summary>
    private static double Metric(TwoHosts hosts, string name) => hosts.Get(2, 7605, "/q/metrics").Split('\n')
        .Where(line => line.StartsWith(name + "{", StringComparison.Ordinal))
        .Select(line => double.Parse(line.AsSpan(line.LastIndexOf(' ')), CultureInfo.InvariantCulture)).FirstOrDefault(-1);

    private CommandProcess Start(TwoHosts hosts, int host, params string[] arguments) =>
        CommandProcess.StartThrough(hosts.Launcher(host), Path.GetDirectoryName(_folder["cut.yaml"])!, arguments);
}
