using System.Text.Json;
using Aurigraph.CommandLine.Tests.Documentation;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs the command <c>accuracy</c> on a ledger of two rows.</summary>
public sealed class AccuracyCommandTests : IDisposable
{
    private const string Head = "row,scenario,set,metric,measured,unit,use,source\n";

    /// <summary>10 us under a lock: 100,000 transactions a second at any offered load. The election and the transactions that waited for it
    /// are over before the window begins.</summary>
    private const string Locked = """
        schema: aurigraph.sim/1
        name: locked
        warmup: 500ms
        duration: 500ms
        drain: 1s
        deployment: { containers: [ { role: validator, count: 1, cores: 4, memory: 4GB } ] }
        network: ideal
        storage: { engine: memory }
        crypto: { scheme: none }
        costs: { base: free, serialPerTransaction: 10us }
        batching: { policy: waiting }
        workload:
          arrival: { closed: { clients: 1000, think: 0ms } }
          submitTo: leader
          stages: [ { rate: 1M/s, for: rest } ]

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("locked.yaml", Locked);

    [Fact]
    public async Task Errors_are_printed_per_table_recorded_and_compared_with_the_record()
    {
        Table("rates", "all,locked.yaml,,throughput.committedTps,100000,/s,held-out,arithmetic\n" +
            "half,locked.yaml,costs.serialPerTransaction=20us,throughput.committedTps,50000,/s,fitted,arithmetic\n");

        CommandOutcome first = (await _folder.RunAsync("accuracy", ".", "--record", "--out", "out")).Exits(0);
        Assert.Contains("rates  held out   1 row   mean absolute", first.Output, StringComparison.Ordinal);
        Assert.All((string[])["recorded.csv", "out/accuracy/accuracy.html", "out/accuracy/accuracy.json", "out/accuracy/accuracy.csv"],
            file => Assert.True(new FileInfo(_folder[file]).Length > 0, file));
        Assert.Equal(WrittenFigures.In(_folder["out/accuracy"])["accuracy.csv"].Order(StringComparer.Ordinal),
            WrittenFigures.Page.RowsByName("accuracy.csv").Select(row => row[0]).Order(StringComparer.Ordinal));
        using var document =
            JsonDocument.Parse((await _folder.RunAsync("accuracy", ".", "--json", "--out", "out")).Exits(0).Output);
        Assert.All(document.RootElement.GetProperty("rows").EnumerateArray(),
            row => Assert.InRange(row.GetProperty("error").GetDouble(), -0.02, 0.02));

        // The measured value is doubled, so the same prediction is now half of it.
        Table("rates", "all,locked.yaml,,throughput.committedTps,200000,/s,held-out,arithmetic\n" +
            "half,locked.yaml,costs.serialPerTransaction=20us,throughput.committedTps,50000,/s,fitted,arithmetic\n");
        CommandOutcome worse = (await _folder.RunAsync("accuracy", ".", "--out", "out")).Exits(3);
        Assert.Contains("worse than the recorded", worse.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_row_with_a_missing_scenario_or_invalid_override_is_reported_and_nothing_is_written()
    {
        Table("rates", "gone,away.yaml,,throughput.committedTps,1,/s,held-out,here\n" +
            "typo,locked.yaml,costs.seralPerTransaction=1us,throughput.committedTps,1,/s,held-out,here\n"
            + "vote,elections,servers=many,p50,1,ms,held-out,here\n");

        CommandOutcome outcome = (await _folder.RunAsync("accuracy", ".", "--out", "out")).Exits(2);
        Assert.Contains("rates.csv:2:6: scenario: row `gone`: the scenario `./away.yaml` does not exist", outcome.Error,
            StringComparison.Ordinal);
        Assert.Contains("rates.csv:3:18: set: row `typo`: costs.seralPerTransaction: ", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("rates.csv:4:16: set: row `vote`: --servers many: a whole number from 1 to", outcome.Error,
            StringComparison.Ordinal);
        Assert.Equal(["locked.yaml", "rates.csv"], _folder.Entries);
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_reported_before_the_predictions()
    {
        Table("rates", "all,locked.yaml,,throughput.committedTps,100000,/s,held-out,arithmetic\n");

        CommandOutcome outcome = (await _folder.RunAsync("accuracy", ".", "--out", "locked.yaml")).Exits(2);
        Assert.Empty(outcome.Output);
        Assert.Contains("locked.yaml", Assert.Single(outcome.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_rows_of_live_runs_are_projected_again_and_their_errors_are_kept_apart_by_metric()
    {
        await File.WriteAllTextAsync(_folder["live.csv"], "row,scenario,metric,projected,measured,repeated,unit,use,source\n"
            + "a,locked.yaml,throughput.committedTps,1,80000,,/s,held-out,here\nb,locked.yaml,finality.p50,1,20,22,ms,held-out,here\n");

        string output = (await _folder.RunAsync("accuracy", ".", "--out", "out")).Exits(0).Output;

        Assert.Matches(@"highest throughput +1 +2\d % +\+2\d %", output);
        Assert.Matches(@"finality p50 +1 .* 9\.5 % \(1\)", output);
    }

    [Theory]
    [InlineData("--designs 3: it applies only to live runs", "--designs", "3")]
    [InlineData("--designs 0: a whole number from 1 to", "--live", "--designs", "0")]
    [InlineData("--repeat 3: a whole number from 0 to the number of designs", "--live", "--designs", "2", "--repeat", "3")]
    [InlineData("--record: it does not apply to --live", "--live", "--record")]
    [InlineData("FOLDER: --live writes a validation set", ".", "--live")]
    [InlineData("--costs: ", "--live", "--costs", "away.yaml")]
    public async Task Wrong_options_of_live_runs_are_refused_before_anything_is_written(string error, params string[] options)
    {
        Assert.Contains(error, (await _folder.RunAsync(["accuracy", .. options])).Exits(2).Error, StringComparison.Ordinal);
        Assert.Equal(["locked.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task A_ledger_with_rows_is_never_replaced()
    {
        Directory.CreateDirectory(_folder["out/ledger-7"]);
        Table("out/ledger-7/live", "");

        Assert.Contains("already has rows", (await _folder.RunAsync("accuracy", "--live", "--seed", "7", "--out", "out")).Exits(2).Error,
            StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private void Table(string name, string rows) => File.WriteAllText(_folder[$"{name}.csv"], Head + rows);
}
