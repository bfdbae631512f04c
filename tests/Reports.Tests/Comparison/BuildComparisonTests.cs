using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Builds;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Comparison;

public sealed class BuildComparisonTests
{
    private const string Slower = "cpu.perTransactionMs rises 5%";

    [Theory]
    [InlineData(0)]
    [InlineData(-1.2)]
    public void The_interval_contains_the_true_ratio_19_times_in_20_however_a_figure_follows_the_speed(double exponent)
    {
        var random = new SeededGenerator(1);
        (double, double)[] Runs(double level, double slowest) => [.. Enumerable.Range(0, 4).Select(_ => slowest + (random.NextDouble() / 3))
            .Select(speed => (level * Math.Pow(speed, exponent) * Math.Exp(0.03 * random.NextStandardNormal()), speed))];

        int inside = Enumerable.Range(0, 2_000).Count(_ => BuildRatio.Of(Runs(1.1, 0.4), Runs(1, 0.5)) is { Low: < 1.1, High: > 1.1 });

        Assert.InRange(inside, 1_870, 1_930);
    }

    [Theory]
    [InlineData(1.0, 0, 60)]
    [InlineData(1.1, 900, 1_000)]
    public void Three_pairs_that_scatter_by_3_percent_show_a_tenth_more_CPU_time_and_seldom_feign_it(double truth, int least, int most)
    {
        var random = new SeededGenerator(1);
        (double, double)[] Runs(double level) => [.. Enumerable.Range(0, 3).Select(_ => 0.3 + (random.NextDouble() / 20))
            .Select(speed => (level * Math.Pow(speed, -0.85) * Math.Exp(0.03 * random.NextStandardNormal()), speed))];

        int alarms = Enumerable.Range(0, 1_000)
            .Count(_ => BuildRatio.Of(Runs(truth), Runs(1), exponent: -1) is { HasDirection: true, Estimate: >= 1.05 });

        Assert.InRange(alarms, least, most);
    }

    [Fact]
    public void Equal_builds_seem_to_differ_in_one_of_four_figures_once_in_twenty_comparisons()
    {
        var random = new SeededGenerator(1);
        (double, double)[] Runs() =>
            [.. Enumerable.Range(0, 3).Select(_ => (Math.Exp(0.1 * random.NextStandardNormal()), 0.3 + (random.NextDouble() / 5)))];
        bool Differs(int figure) => new BuildFigure($"{figure}", "", BuildRatio.Of(Runs(), Runs())).Differs;

        Assert.InRange(Enumerable.Range(0, 2_000).Count(_ => Enumerable.Range(0, 4).Any(Differs)), 70, 130);
    }

    [Fact]
    public void A_slower_machine_does_not_pass_for_a_slower_build()
    {
        BuildComparison comparison = Of(Slower, Run(false, 10, 1), Run(true, 20, 0.5), Run(true, 25, 0.4), Run(false, 12.5, 0.8));

        Assert.Equal("same", comparison.Figures[0].Finding);
        Assert.True(comparison.Outcomes[0].Holds);
    }

    [Fact]
    public void A_faster_machine_does_not_hide_a_slower_build()
    {
        BuildComparison comparison = Of(Slower, Run(false, 20, 0.5), Run(true, 11, 1), Run(true, 13.75, 0.8), Run(false, 25, 0.4));

        Assert.Equal(1.1, comparison.Figures[0].Ratio!.Estimate, 1e-9);
        Assert.False(comparison.Outcomes[0].Holds);
        Assert.Equal("This build differs from the other: CPU time per transaction +10 %.", Report(comparison).Verdict);
    }

    [Fact]
    public void Noisy_runs_raise_no_alarm_and_say_that_they_cannot_tell()
    {
        BuildComparison comparison = Of(Slower, Run(false, 10, 1), Run(true, 15, 1), Run(true, 11, 1), Run(false, 13, 1));

        Assert.True(comparison.Outcomes[0].Holds);
        Assert.Contains("cannot tell", comparison.Outcomes[0].Finding, StringComparison.Ordinal);
        Assert.Contains("cannot tell", Report(comparison).Verdict, StringComparison.Ordinal);
    }

    [Fact]
    public void Noise_excuses_no_lost_transaction() => Assert.False(
        Of("lost rises 0", Run(false, 1, 1), Run(true, 1, 1, lost: 1), Run(true, 1, 1), Run(false, 1, 1)).Outcomes[0].Holds);

    [Fact]
    public void The_name_of_the_other_build_stays_text() => Assert.Contains("&lt;old&gt;",
        HtmlWriter.Page(Report(Of(Slower, Run(false, 1, 1), Run(true, 1, 1), Run(true, 1, 1), Run(false, 1, 1)))),
        StringComparison.Ordinal);

    [Fact]
    public void Two_single_runs_can_be_compared_by_CPU_time_and_get_a_note_on_their_speeds()
    {
        var comparison = ResultComparison.Of(Run(false, 10, 1).Summary, Run(true, 20, 0.5).Summary);

        Assert.True(ChangeRule.Parse(Slower).Judge(comparison)[0].Applies);
        Assert.Contains(comparison.Notes, note => note.Contains("--against", StringComparison.Ordinal));
    }

    private static Report Report(BuildComparison comparison) => BuildReport.Of(comparison, Caveats.None, "builds.html");

    private static BuildComparison Of(string rule, params BuildRun[] runs) => new("<old>", runs, [ChangeRule.Parse(rule)]);

    private static BuildRun Run(bool isOfThisBuild, double cpuMs, double speed, int lost = 0)
    {
        RunResult result = SampleResult.Result with
        {
            Cpu = new CpuFigures(cpuMs),
            MachineSpeed = new MachineSpeed(speed, speed, speed, 0),
            Throughput = SampleResult.Result.Throughput with { Lost = lost },
        };
        return new BuildRun(isOfThisBuild, ResultFile.Of("summary.json", "run", SummaryDocument.Text(result)), result.MachineSpeed);
    }
}
