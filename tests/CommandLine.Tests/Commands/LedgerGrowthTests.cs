using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>A registry that creates 100 records of 1 KB a second, which are 3.2 TB a year, or 3.5 TB with the levels of its store.
/// </summary>
public sealed class LedgerGrowthTests : IDisposable
{
    private const double Day = 86_400;
    private const string Trace = "workload.arrival={ rates: [ 1, 1, 1, 1, 1, 1, 22, 1, 1, 1, 1, 1 ] }";
    private const string Rush = "workload.stages=[{ rate: 100/s, for: 2s }, { rate: 550/s, for: 1s }, { rate: 50/s, for: rest }]";

    private const string Registry = """
        schema: aurigraph.sim/1
        name: registry
        warmup: 2s
        duration: 10s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
        batching: { maxDelay: 50ms }
        workload:
          accounts: { count: 1K }
          mix: [ { name: issue, share: 100%, writes: 0, cpu: 1ms, records: { creates: 1, size: 1KB } } ]
          stages: [ { rate: 100/s, for: rest } ]

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("registry.yaml", Registry);

    [Fact]
    public async Task An_order_says_how_long_a_snapshot_takes_and_that_the_log_is_too_short_for_it()
    {
        CommandOutcome outcome = await _folder.RunAsync([.. Plan(Trace), "--out", "designs"]);

        foreach (string text in (string[])[outcome.Output, await File.ReadAllTextAsync(_folder["designs/plan.html"])])
        {
            Assert.Contains("restoring a node takes at least 17.8 h", text, StringComparison.Ordinal);
            Assert.Contains("a node that needs a snapshot may never catch up", text, StringComparison.Ordinal);
        }
        Assert.Contains("meanShare: 12.5%", await File.ReadAllTextAsync(_folder["designs/recommended.yaml"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_disk_that_the_user_has_fixed_qualifies_without_room_for_a_snapshot_but_is_a_risk()
    {
        CommandOutcome outcome = await _folder.RunAsync(["plan", "registry.yaml", "--no-verify", "--fix", "deployment.hosts[0]", "--set",
            "deployment={ hosts: [ { id: own, cores: 16, memory: 64GB, disk: { size: 20TB } } ], containers: [ "
                + "{ role: validator, host: own, count: 3, cores: 2, memory: 8GB }, "
                + "{ role: business, host: own, cores: 2, memory: 8GB } ] }"]);

        Assert.Contains("own has no room to receive a snapshot", outcome.Output, StringComparison.Ordinal);
        Assert.Equal(0, outcome.ExitCode);
    }

    [Fact]
    public async Task A_plan_names_a_limit_for_which_a_node_would_refuse_to_start()
    {
        CommandOutcome outcome = await _folder.RunAsync(Plan("workload.accounts.count=150M"));

        Assert.Contains("`node` refuses this scenario: workload.accounts.count", outcome.Output, StringComparison.Ordinal);
        Assert.Equal(0, outcome.ExitCode);
    }

    [Theory]
    [InlineData("6TB", 216, 0, "workload.records.added=3500M")]
    [InlineData("4.4TB", null, 239, "seed=1")]
    [InlineData("4.4TB", null, 239, Rush)]
    public async Task Capacity_says_when_a_disk_is_full_and_from_when_a_snapshot_no_longer_fits(
        string size, int? fullDays, int snapshotDays, string setting)
    {
        CommandOutcome outcome = await _folder.RunAsync(["capacity", "registry.yaml", "--seeds", "1", "--no-plan", "--out", "study",
            "--fix", "storage,batching,deployment,consensus", "--set", $"deployment.containers[0].disk.size={size}", "--set", setting]);

        JsonNode horizon = JsonNode.Parse(await File.ReadAllTextAsync(_folder["study/capacity.json"]))!["scenarios"]![0]!["horizon"]!;
        JsonNode? full = horizon["ends"]!.AsArray().FirstOrDefault(end => (string)end!["limit"]! == "disk");
        Assert.Equal(fullDays ?? 0, (double?)full?["seconds"] / Day ?? 0, tolerance: 2);
        Assert.Equal(snapshotDays, (double)horizon["snapshotFitsForSeconds"]! / Day, tolerance: 2);
        Assert.Contains("has no room to receive a snapshot", outcome.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static string[] Plan(params string[] settings) =>
        ["plan", "registry.yaml", "--machines", "aws", "--no-verify", .. settings.SelectMany(setting => new[] { "--set", setting })];
}
