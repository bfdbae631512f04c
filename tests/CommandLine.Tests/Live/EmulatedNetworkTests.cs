using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Faults;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Live runs of a scenario with three regions.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class EmulatedNetworkTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.With("live.yaml", """
        schema: aurigraph.sim/1
        name: live
        warmup: 3s
        duration: 1s
        drain: 60s
        deployment:
          containers:
            - { role: validator, region: eu-central, cores: 2, memory: 1GB }
            - { role: validator, region: us-east, cores: 2, memory: 1GB }
            - { role: validator, region: ap-northeast, cores: 2, memory: 1GB }
            - { role: business, region: ap-northeast, cores: 2, memory: 1GB }
        network: wan-3-regions
        consensus: { electionTimeout: 1s, heartbeat: 200ms }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        workload: { client: { latency: 100ms }, accounts: { count: 1K, skew: none }, stages: [ { rate: 50/s, for: rest } ] }
        """);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task With_emulation_finality_includes_the_latencies_of_the_scenario()
    {
        (await _folder.RunAsProcessAsync("run", "live.yaml", "--live", "--in-process", "--emulate-network")).Exits(0);
        JsonElement summary = LiveScenario.Summary(_folder);
        LiveScenario.AllIsThere(summary);
        LiveScenario.AllAgree(summary);
        // The client's latency, and at least a round trip from Tokyo to the nearest other region.
        Assert.True(summary.GetProperty("finality").GetProperty("p50").GetDouble() > 100 + (2 * 70));
        Assert.Contains("live.network-emulated", summary.GetProperty("warnings").GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain("live.other-leader", summary.GetProperty("warnings").GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("seed=1", "it has latencies of up to 115.1 ms and packet loss")]
    [InlineData("network=lan-10g", "it has latencies of up to 100 ms, but")]
    public void Without_emulation_a_run_says_what_is_not_applied(string change, string expected) =>
        Assert.Contains(expected, NoteWith(change), StringComparison.Ordinal);

    [Fact]
    public void A_local_network_needs_no_warning_even_in_a_scale_model() =>
        Assert.Null(NoteWith("network=lan-10g", "workload.client.latency=0ms", "live.slowdown=10"));

    private string? NoteWith(params string[] changes) =>
        NetworkNotes.OfRun(ScenarioReader.Read(_folder["live.yaml"], changes).Experiment!)?.Text;
}
