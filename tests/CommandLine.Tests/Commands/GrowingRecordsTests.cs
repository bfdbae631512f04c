using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Studies of a ledger that adds 10 KB of records a second. Its cache holds them for about ten minutes, and then its disk reads
/// fewer records than the load changes.</summary>
public sealed class GrowingRecordsTests : IDisposable
{
    private const string Registry = """
        schema: aurigraph.sim/1
        name: registry
        warmup: 1s
        duration: 2s
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
        batching: { maxDelay: 50ms }
        crypto: { scheme: none }
        storage: { state: memory, cache: 8MB }
        machine: { uncertainty: 0 }
        costs: { base: free, applyPerTransaction: 200us, diskReadIops: 60/s }
        workload:
          accounts: { count: 1K }
          mix:
            - { name: issue, share: 10%, writes: 0, records: { creates: 1, size: 1KB } }
            - { name: trade, share: 90%, writes: 0, records: { changes: 1, size: 1KB } }
          stages: [ { rate: 100/s, for: rest } ]

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("registry.yaml", Registry);

    [Fact]
    public async Task Capacity_charts_the_highest_load_against_the_age_and_says_when_the_planned_load_ends()
    {
        await _folder.RunAsync(["capacity", "registry.yaml", "--seeds", "1", "--out", "study"]);

        JsonNode scenario = JsonNode.Parse(await File.ReadAllTextAsync(_folder["study/capacity.json"]))!["scenarios"]![0]!;
        JsonNode horizon = scenario["horizon"]!;
        double[] loads = [.. scenario["curves"]![0]!["points"]!.AsArray().Select(point => (double)point!["y"]!)];
        Assert.Equal(loads.OrderDescending(), loads);
        Assert.True(loads[0] > 100 && loads[^1] < 60, string.Join(' ', loads));
        Assert.Equal((365 * 86_400, "state"), ((int)horizon["seconds"]!, (string)horizon["ends"]![0]!["limit"]!));
        Assert.InRange((double)horizon["holdsForSeconds"]!, 600, 3 * 3_600);
        string page = await File.ReadAllTextAsync(_folder["study/report.html"]);
        Assert.Contains("no longer sustains 100 TPS after", page, StringComparison.Ordinal);
        string text = await File.ReadAllTextAsync(_folder["study/report.md"]);
        Assert.Matches(@"That is for a new ledger, and falls to about \d\d? TPS after 365 days\.$", text.Split('\n')[0]);
        Assert.Contains("| registry | 365 days |", text, StringComparison.Ordinal);
        Assert.Contains("After 365 days at 100 TPS, registry has 315M records, which take 320.4 GB.", text, StringComparison.Ordinal);
        Assert.Contains("Archives and records keep growing.", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("320.4 GB", "365 days")]
    [InlineData("8,779 MB", "10 days", "--horizon", "10d")]
    public async Task Plan_sizes_for_the_records_at_the_horizon(string records, string age, params string[] arguments)
    {
        CommandOutcome outcome = await _folder.RunAsync(["plan", "registry.yaml", "--target", "100/s", "--no-verify", .. arguments]);

        Assert.Contains($"{records} of records that the target creates in {age}", outcome.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();
}
