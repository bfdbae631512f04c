using Aurigraph.Rollout.Tests.Running;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Monitoring;

public sealed class AlertRulesTests
{
    private const string WithThresholds = TwoHosts.Text + """
        thresholds:
          - finality.p99 < 250ms
          - finality.mean <= 1s
          - committedTps >= 900/s
          - container[validator].cpuUtilisation.max < 70%
          - container.memoryPeak.max < 800MB
          - consensus.electionsPerHour < 5
          - lost == 0
        """;

    [Fact]
    public void Thresholds_replace_the_defaults_of_their_figures_and_others_are_named()
    {
        string[] always =
        [
            "NoLeader", "NodeDown", "GatewayDown", "ThroughputBehind", "Rejections", "MemoryHigh", "DiskFilling", "DiskAlmostFull",
            "ArchivesBehind", "HistoryAtRisk", "HistoryDropped",
        ];
        var stated = SampleRollout.Read(WithThresholds);

        Assert.Equal([.. always, "FinalitySlow", "CpuHigh", "FrequentElections"], Alerts(SampleRollout.Read(TwoHosts.Text)));
        Assert.Equal(
            [.. always, "FinalityThreshold", "FinalityThreshold", "ThroughputThreshold", "CpuThreshold", "MemoryThreshold",
                "ElectionsThreshold"], Alerts(stated));
        Assert.Contains("cannot decide this threshold: lost == 0\n", stated.Files["prometheus/alerts.yml"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("hosts/b/")]
    public void Prometheus_loads_the_rules_in_both_layouts(string folder)
    {
        var rollout = SampleRollout.Read(TwoHosts.Text);

        Assert.Equal(["alerts.yml"], rollout.Yaml($"{folder}prometheus/prometheus.yml").List("rule_files"));
        Assert.Contains("./prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro",
            rollout.Yaml($"{folder}docker-compose.yml").List("services", "prometheus", "volumes"));
    }

    [Requires("promtool")]
    public async Task Promtool_accepts_the_rules_and_configurations_of_both_layouts()
    {
        using var written = new WrittenRollout(WithThresholds);

        await written.PassesAsync("promtool", ["check", "rules", .. written.Find("alerts.yml")]);
        await written.PassesAsync("promtool", "check", "config", "prometheus/prometheus.yml", "hosts/b/prometheus/prometheus.yml");
        using var withServers = new WrittenRollout(WithServers.Text);
        await withServers.PassesAsync("promtool", ["check", "config", .. withServers.Find("prometheus.yml")
            .Where(f => !f.Contains("datasources", StringComparison.Ordinal))]);
    }

    [Requires("promtool")]
    public Task The_default_alerts_are_silent_in_a_healthy_network_and_fire_in_a_sick_one() => FiresAsync(TwoHosts.Text,
        "NoLeader", "NodeDown", "ThroughputBehind", "Rejections", "MemoryHigh", "FinalitySlow", "CpuHigh", "FrequentElections",
        "GatewayDown", "DiskFilling", "DiskAlmostFull", "ArchivesBehind", "HistoryAtRisk", "HistoryDropped");

    [RequiresTheory("promtool")]
    [InlineData("4500-1x120", "DiskFilling")]
    [InlineData("900+0x120", "DiskAlmostFull")]
    [InlineData("4500+0x120", "")]
    [InlineData("9900-20x120", "")]
    public async Task A_disk_is_reported_by_its_trend_once_it_is_half_full_and_by_its_free_share(string free, string alert)
    {
        using var written = new WrittenRollout(TwoHosts.Text);
        string firing = alert is "" ? "" : $"{{ labels: '{{alertname=\"{alert}\"}}', value: 1 }}";
        await File.WriteAllTextAsync(written["cases.yml"], $$"""
            rule_files: [prometheus/alerts.yml]
            tests:
              - interval: 5s
                input_series:
                  - { series: 'aurigraph_disk_free_bytes{container="slim-container-1"}', values: {{free}} }
                  - { series: 'aurigraph_disk_size_bytes{container="slim-container-1"}', values: 10000+0x120 }
                promql_expr_test:
                  - expr: 'count by (alertname) (ALERTS{alertstate="firing",container="slim-container-1"})'
                    eval_time: 10m
                    exp_samples: [ {{firing}} ]
            """);

        await written.PassesAsync("promtool", "test", "rules", "cases.yml");
    }

    [Requires("promtool")]
    public Task The_alerts_of_thresholds_are_silent_in_a_healthy_network_and_fire_in_a_sick_one() => FiresAsync(WithThresholds,
        "FinalityThreshold", "ThroughputThreshold", "CpuThreshold", "MemoryThreshold", "ElectionsThreshold");

    private static async Task FiresAsync(string scenario, params string[] alerts)
    {
        // The first value and the growth per minute of each series.
        (string Name, string Label, string Healthy, string Sick)[] series =
        [
            ("up", ",job=\"haproxy\"", "1+0", "0+0"),
            ("aurigraph_disk_size_bytes", "", "1000+0", "1000+0"),
            ("aurigraph_disk_free_bytes", "", "300+0", "90+-4"),
            ("aurigraph_unarchived_entries", "", "0+0", "100+100"),
            ("aurigraph_unarchived_bytes", "", "0+0", "100+40"),
            ("aurigraph_unarchived_room_bytes", "", "0+0", "500+-40"),
            ("aurigraph_unarchived_dropped_total", "", "0+0", "0+4"),
            ("aurigraph_consensus_is_leader", "", "1+0", "0+0"),
            ("aurigraph_consensus_elections_total", "", "1+0", "1+1"),
            ("aurigraph_transactions_admitted_total", "", "0+60000", "0+60000"),
            ("aurigraph_transactions_committed_total", "", "0+60000", "0+48000"),
            ("aurigraph_transactions_rejected_total", "", "0+60", "0+6000"),
            ("aurigraph_finality_seconds_bucket", ",le=\"0.2\"", "0+60", "0+0"),
            ("aurigraph_finality_seconds_bucket", ",le=\"0.5\"", "0+60", "0+60"),
            ("aurigraph_finality_seconds_bucket", ",le=\"+Inf\"", "0+60", "0+60"),
            ("process_cpu_seconds_total", "", "0+78", "0+108"),
            ("aurigraph_container_memory_bytes", "", "700000000+0", "950000000+0"),
        ];
        // Prometheus needs several samples in a minute.
        string Values(string perMinute) => FormattableString.Invariant(
            $"{perMinute.Split('+')[0]}+{double.Parse(perMinute.Split('+')[1], System.Globalization.CultureInfo.InvariantCulture) / 4}x48")
            .Replace("+-", "-", StringComparison.Ordinal);
        string Case(bool sick, string filter, int firing) => "  - interval: 15s\n    input_series:\n" + string.Concat(series.Select(s =>
            $"      - series: '{s.Name}{{node=\"validator-1\",role=\"validator\",container=\"validator-container-1\"{s.Label}}}'\n" +
            $"        values: '{Values(sick ? s.Sick : s.Healthy)}'\n")) + "    promql_expr_test:\n" +
            $"      - expr: 'count(count by (alertname) (ALERTS{{{filter}}})) or vector(0)'\n        eval_time: 10m\n" +
            $"        exp_samples: [ {{ labels: '{{}}', value: {firing} }} ]\n";
        using var written = new WrittenRollout(scenario);
        await File.WriteAllTextAsync(written["cases.yml"], "rule_files: [prometheus/alerts.yml]\ntests:\n" + Case(false, "", 0) +
            Case(true, $"alertstate=\"firing\",alertname=~\"{string.Join('|', alerts)}\"", alerts.Length));

        await written.PassesAsync("promtool", "test", "rules", "cases.yml");
    }

    private static IEnumerable<string> Alerts(SampleRollout rollout) =>
        ((YamlSequenceNode)rollout.Yaml("prometheus/alerts.yml").At("groups")[0].At("rules"))
        .Where(r => r.Keys().Contains("alert")).Select(r => r.Text("alert"));
}
