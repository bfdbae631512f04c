using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class HistoryReaderTests
{
    [Fact]
    public void Five_minutes_are_found_in_the_last_two_days_and_read_exactly()
    {
        NetworkHistory history = Read(new MadeUpNetwork().WithLedger());

        Assert.Equal(TimeSpan.FromSeconds(5), history.Step);
        Assert.InRange(history.Steps.Count(s => s.IsSteady), 57, 60);
        Assert.Null(history.Software);
        Assert.Empty(history.Notes);
        AssertExact(history);
        Assert.All(history.Steps.Where(s => s.IsSteady), step =>
        {
            Assert.Equal(25, step.FinalityMs!.Value, 6);
            Assert.Equal(1.5, step.SyncMs!.Value, 6);
            Assert.Equal(200, step.Messages!.Value, 6);
            Assert.Equal(50_000, step.SentBytes!.Value, 3);
            Assert.Equal([true, false, false, false], step.Containers.Select(c => c.HasLeader));
            Assert.All(step.Containers, c => Assert.Equal(MadeUpNetwork.Memory, c.MemoryBytes));
            Assert.All(step.Containers, c => Assert.InRange(c.Uptime!.Value.TotalSeconds, 1_000, 1_305));
        });
    }

    [Fact]
    public void A_range_with_data_throughout_is_read_without_a_note()
    {
        MadeUpNetwork network = new MadeUpNetwork().WithLedger();
        using FakePrometheus server = new(network);

        NetworkHistory history = Read(new HistoryRequest(server.Address)
        {
            From = $"{network.Start + 60}",
            To = DateTimeOffset.FromUnixTimeSeconds((long)network.Start + 240).ToOffset(TimeSpan.FromHours(2)).ToString("O"),
        });

        Assert.Empty(history.Notes);
        Assert.Equal(36, history.Steps.Count(s => s.IsSteady));
    }

    [Fact]
    public void Nodes_of_a_release_without_the_newer_counters_are_read()
    {
        NetworkHistory history = Read(
            new MadeUpNetwork().WithLedger().Without("aurigraph_disk_sync_seconds_total").Without("aurigraph_network_sent_messages_total"));

        AssertExact(history);
        Assert.All(history.Steps, step => Assert.Null(step.SyncMs ?? step.Messages));
        Assert.Equal(2, history.Notes.Count);
    }

    [Fact]
    public void Two_days_are_cut_into_some_hundred_steps()
    {
        double end = MadeUpNetwork.UsualStart;
        using FakePrometheus server = new(new MadeUpNetwork { Start = end - 50 * 3_600, Seconds = 50 * 3_600, Interval = 60 }.WithLedger());

        NetworkHistory history = Read(new HistoryRequest(server.Address) { To = $"{end}" });

        Assert.Equal(TimeSpan.FromMinutes(5), history.Step);
        Assert.InRange(history.Steps.Count(s => s.IsSteady), 570, 576);
        AssertExact(history);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_restart_a_gap_and_an_election_are_left_out_and_change_no_rate(bool hasStartTime)
    {
        MadeUpNetwork network = Troubled();

        NetworkHistory history = Read(hasStartTime ? network : network.Without("process_start_time_seconds"));

        AssertExact(history);
        Assert.All(new[] { 65, 75, 95, 155, 170, 235 }, end => Assert.False(At(end).IsSteady, $"{end}"));
        Assert.All(new[] { 55, 115, 145, 190, 245 }, end => Assert.True(At(end).IsSteady, $"{end}"));
        Assert.Null(At(165).Tps);
        Assert.Contains(history.Notes, n => n.Contains("a restart of validator-2"));
        Assert.Contains(history.Notes, n => n.Contains("a gap in the scrapes"));
        Assert.Contains(history.Notes, n => n.Contains("an election"));

        HistoryStep At(int end) => history.Steps.Single(s => s.End.ToUnixTimeSeconds() == (long)network.Start + end);
    }

    [Fact]
    public void A_restart_is_found_although_the_counters_passed_their_old_values() => AssertExact(
        Read(new MadeUpNetwork { Seconds = 40, Started = (node, t) => node != 3 ? -1_000 : t < 17 ? 14 : 17 }.WithLedger()));

    [Fact]
    public void Values_that_are_not_numbers_and_a_counter_that_is_reset_give_no_rate()
    {
        NetworkHistory history = Read(new MadeUpNetwork().WithLedger().Change("aurigraph_transactions_committed_total",
            (t, value) => t is > 50 and < 70 ? double.NaN : t > 200 ? value - Math.Min(value, 1e6) : value));

        AssertExact(history);
        Assert.Contains(history.Notes, n => n.Contains("no value of `aurigraph_transactions_committed_total`"));
        Assert.Contains(history.Notes, n => n.Contains("a counter that was reset on business-1, business-2"));
    }

    [Fact]
    public void A_short_range_gets_less_time_to_settle()
    {
        NetworkHistory history = Read(new MadeUpNetwork { Seconds = 36, Started = (_, _) => 0 }.WithLedger());

        AssertExact(history);
        Assert.Contains(history.Notes, n => n.Contains("15 s to settle after a start, not 30 s"));
    }

    [Fact]
    public void Etcd_counts_each_proposal_once_and_its_members_are_matched_in_the_order_of_their_addresses()
    {
        NetworkHistory history = Read(new MadeUpNetwork().WithEtcd().WithLedger(), "etcd", MadeUpNetwork.Members(3));

        AssertExact(history);
        Assert.Equal("etcd", history.Software);
        Assert.Contains("batching.policy=waiting", history.DescribedBy);
        HistoryStep step = history.Steps.First(s => s.IsSteady);
        Assert.Equal(300, step.TransactionBytes!.Value, 6);
        Assert.Equal(2, step.SyncMs!.Value, 6);
        Assert.Null(step.FinalityMs);
        Assert.Contains(history.Notes, n => n.Contains("grpc_server_handling_seconds_sum") && n.Contains("`finality` is not known"));
    }

    [Fact]
    public void The_timer_of_etcd_starts_with_admission_and_that_of_this_node_with_arrival()
    {
        MadeUpNetwork network = new MadeUpNetwork().WithEtcd().WithLedger();
        network.Counter(0, "grpc_server_handling_seconds_sum", "job=etcd,instance=10.0.0.9:2379,grpc_method=Put", 6);
        network.Counter(0, "grpc_server_handling_seconds_count", "job=etcd,instance=10.0.0.9:2379,grpc_method=Put", MadeUpNetwork.Tps);

        NetworkHistory etcd = Read(network, "etcd", MadeUpNetwork.Members(3));

        Assert.Equal(3, etcd.Steps.First(s => s.IsSteady).FinalityMs!.Value, 6);
        Assert.True(etcd.IsTimedFromAdmission);
        Assert.False(Read(network).IsTimedFromAdmission);
    }

    [Fact]
    public void More_cores_than_the_scenario_has_are_noted_even_if_only_the_high_loads_use_them()
    {
        MadeUpNetwork network = new MadeUpNetwork().WithEtcd().WithLedger()
            .Change("process_cpu_seconds_total", (t, seconds) => seconds + (2.15 * Math.Max(0, t - 240)));

        Assert.Contains(Read(network, "etcd", MadeUpNetwork.Members(3)).Notes,
            note => note.Contains("gives 2 containers less than was in use: validator-container-2 used 2.35 cores, and has 2."));
    }

    [Fact]
    public void One_of_two_networks_is_chosen_by_a_mapping_with_a_base()
    {
        MadeUpNetwork both = new MadeUpNetwork().WithLedger().WithLedger("staging");
        using var folder = ScenarioFolder.With("one.yaml", "base: aurigraph\nnodes: aurigraph_consensus_is_leader{job=\"ledger\"}");

        Assert.Contains("more than once", Assert.Throws<MonitoringException>(() => Read(both)).Message);
        AssertExact(Read(both, folder["one.yaml"]));
    }

    [Fact]
    public void Another_number_of_nodes_is_refused()
    {
        string message = Assert.Throws<MonitoringException>(
            () => Read(new MadeUpNetwork().WithEtcd(), "etcd", MadeUpNetwork.Members(5))).Message;

        Assert.Contains("`etcd_server_is_leader`", message);
        Assert.Contains("finds 3 nodes (etcd/10.0.0.9:2379, etcd/10.0.0.10:2379, etcd/10.0.0.11:2379), but the scenario has 5", message);
    }

    [Fact]
    public void Other_roles_are_refused() =>
        Assert.Contains("finds business-1, business-2, where the scenario has validator-4, validator-5",
        Assert.Throws<MonitoringException>(() => Read(new MadeUpNetwork().WithLedger(), "aurigraph", MadeUpNetwork.Members(5))).Message);

    [Theory]
    [InlineData("aurigraph_consensus_is_leader")]
    [InlineData("aurigraph_transactions_committed_total")]
    [InlineData("process_cpu_seconds_total")]
    public void A_required_query_without_series_is_named(string metric) => Assert.Contains($"the query `{metric}` has no series",
        Assert.Throws<MonitoringException>(() => Read(new MadeUpNetwork().WithLedger().Without(metric))).Message);

    [Theory]
    [InlineData("process_cpu_seconds_total", 1e3, "100 cores for validator-container-1")]
    [InlineData("process_cpu_seconds_total", 1e-4, "microseconds of CPU time")]
    [InlineData("aurigraph_container_memory_bytes", 2.5e-7, "50 bytes for validator-container-1")]
    [InlineData("aurigraph_finality_seconds_sum", 1e6, "ms until a transaction is final")]
    [InlineData("process_start_time_seconds", 1e3, "after 1970")]
    [InlineData("aurigraph_consensus_is_leader", 2, "where the leader has 1")]
    [InlineData("aurigraph_transactions_committed_total", 0, "does not grow")]
    public void Implausible_values_are_refused_with_their_query(string metric, double factor, string finding)
    {
        string message = Assert.Throws<MonitoringException>(
            () => Read(new MadeUpNetwork().WithLedger().Change(metric, (_, value) => value * factor))).Message;

        Assert.Contains(metric, message);
        Assert.Contains(finding, message);
    }

    [Theory]
    [InlineData("process_cpu_seconds_total")]
    [InlineData("aurigraph_transactions_committed_total")]
    public void A_gauge_in_place_of_a_counter_is_refused(string metric) => Assert.Contains("is no counter",
        Assert.Throws<MonitoringException>(() => Read(new MadeUpNetwork().WithLedger().Change(metric, (t, _) => 2 + Math.Sin(t)))).Message);

    [Theory]
    [InlineData("10m", "20m", "is empty")]
    [InlineData("2099-01-01T00:00:00Z", "2099-01-02T00:00:00Z", "is empty")]
    [InlineData("3d", "2d12h", "has no series from")]
    [InlineData("3d", "2d12h", "--mapping takes aurigraph, etcd or a file")]
    [InlineData("now-10min", "-20 minutes", "is empty")]
    [InlineData("48", null, "--from: `48` is not a time")]
    [InlineData("+48h", null, "--from: `+48h` is not a time")]
    [InlineData(null, "2026-03-01 08:00", "with its zone")]
    public void Bad_ranges_are_refused(string? from, string? to, string finding)
    {
        using FakePrometheus server = new(new MadeUpNetwork().WithLedger());

        Assert.Contains(finding,
            Assert.Throws<MonitoringException>(() => Read(new HistoryRequest(server.Address) { From = from, To = to })).Message);
    }

    /// <summary>Validator 2 restarts at 70 s, nothing is scraped from 151 s to 172 s, and the leader changes at 232 s.</summary>
    internal static MadeUpNetwork Troubled() => new MadeUpNetwork
    {
        Started = (node, t) => node == 1 && t >= 70 ? 70 : -1_000,
        IsScraped = (node, t) => t is not (> 151 and < 172) && !(node == 1 && t is > 61 and < 71),
        Leader = t => t < 232 ? 0 : 2,
    }.WithLedger();

    /// <summary>Some steps are steady and have all rates, and no step has a wrong one.</summary>
    internal static void AssertExact(NetworkHistory history)
    {
        Assert.Contains(history.Steps, s => s.IsSteady);
        Assert.All(history.Steps, step =>
        {
            Assert.True(!step.IsSteady || (
                step.Tps is not null && step.Batches is not null && step.Containers.All(c => c.Cores is not null)));
            Assert.Equal(MadeUpNetwork.Tps, step.Tps ?? MadeUpNetwork.Tps, 3);
            Assert.Equal(MadeUpNetwork.Batches, step.Batches ?? MadeUpNetwork.Batches, 3);
            Assert.All(step.Containers.Index().Where(c => c.Item.Cores is not null),
                c => Assert.Equal(MadeUpNetwork.Cores(c.Index), c.Item.Cores!.Value, 6));
        });
    }

    internal static NetworkHistory Read(HistoryRequest request, ExperimentDefinition? experiment = null) =>
        HistoryReader.Read(request with { FirstPatience = Stuck.After }, experiment ?? MadeUpNetwork.Ledger, CancellationToken.None);

    internal static NetworkHistory Read(MadeUpNetwork network, string mapping = "aurigraph", ExperimentDefinition? experiment = null)
    {
        using FakePrometheus server = new(network);
        return Read(new HistoryRequest(server.Address) { Mapping = mapping }, experiment);
    }
}
