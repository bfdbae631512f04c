using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Units;
using Xunit.Abstractions;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>Draws scenarios until 60 are overloaded or miss their limit on finality, and tries the remedy of each. The variable
/// AURIGRAPH_REMEDY_SEED gives other scenarios.</summary>
[Trait("Category", "slow")]
public sealed class DrawnRemedyTests(ITestOutputHelper output)
{
    private const int Scenarios = 60;
    private const double GainMin = 0.2;

    [Fact]
    public void Every_failing_run_has_a_cause_and_nine_in_ten_remedies_improve_its_figure_by_a_fifth()
    {
        var seeds = new SeededGenerator(ulong.Parse(
            Environment.GetEnvironmentVariable("AURIGRAPH_REMEDY_SEED") ?? "1", CultureInfo.InvariantCulture));
        List<Trial> trials = [];
        for (int drawn = 0, more; (more = Scenarios - trials.Count) > 0; drawn += more)
        {
            string[][] scenarios = [.. Enumerable.Range(drawn, more).Select(i => Draw(seeds.Derive("scenario", i)))];
            trials.AddRange(scenarios.AsParallel().AsOrdered().Select(Try).OfType<Trial>());
        }

        trials.ForEach(trial => output.WriteLine(trial.ToString()));
        Assert.DoesNotContain(trials, trial => !trial.HasCause);
        Assert.InRange(trials.Count(trial => trial.Gain >= GainMin), 54, Scenarios);
    }

    private static string[] Draw(SeededGenerator draws)
    {
        string Pick(params string[] values) => values[draws.NextInt64(values.Length)];
        string mix = Pick("", "", "99% }, { name: rare, share: 1%, cpu: 5ms", "99.9% }, { name: rare, share: 0.1%, cpu: 60ms",
            "70% }, { name: call, share: 30%, cpu: 400us, reads: 4", "99.9% }, { name: scan, share: 0.1%, size: 2MB",
            "80% }, { name: note, share: 20%, size: 8KB");
        // A scan does not fit into a request of the public protocols.
        string protocol = mix.Contains("scan", StringComparison.Ordinal) ? "driver" : Pick("driver", "http", "grpc", "grpc-batch");
        string state = Pick("disk, cache: 16MB", "memory", "memory, checkpointInterval: 2s", "memory, checkpointInterval: 3s");
        string[] optional = mix.Length == 0 ? [] : [$"workload.mix=[{{ name: pay, share: {mix} }}]"];
        return
        [
            "warmup=2s", "duration=4s", "drain=2s", "deployment.containers[*].memory=2GB",
            $"deployment.containers[0].count={Pick("3", "3", "5")}", $"deployment.containers[0].cores={Pick("1", "2", "4")}",
            $"deployment.containers[1].count={Pick("1", "2")}", $"deployment.containers[1].cores={Pick("0.5", "1", "2", "4", "8")}",
            $"workload.stages[0].rate={Pick("500", "1K", "2K", "5K", "10K", "25K")}/s",
            $"workload.client.protocol={protocol}",
            $"workload.queries.perTransaction={Pick("0", "0", "1", "5")}", $"workload.accounts.count={Pick("10K", "1M", "5M")}",
            $"storage={{ state: {state} }}",
            $"costs.diskBandwidth={Pick("60", "200", "1000")}MB/s", $"costs.diskSyncLatency={Pick("200us", "1ms", "5ms")}",
            $"network.nic={Pick("200Mbps", "1Gbps", "10Gbps")}", $"network.default.latency={Pick("200us", "200us", "1ms", "10ms")}",
            $"crypto.scheme={Pick("none", "ed25519", "ed25519", "ml-dsa-44")}", $"batching.maxDelay={Pick("5", "10", "20", "100")}ms",
            $"consensus.dissemination={Pick("parallel", "parallel", "leader")}",
            $"thresholds=[finality.{Pick("p50", "p95", "p99")} < {Pick("15", "30", "60")}ms]", .. optional,
        ];
    }

    /// <summary>Null if the scenario passes.</summary>
    private static Trial? Try(string[] scenario)
    {
        RunResult before = Run(scenario);
        if (RunJudgement.IsCarried(before) && before.Thresholds[0].Passed)
            return null;
        string verdict = VerdictOf(before, scenario);
        string[] remedy = [.. before.Diagnosis?.Remedy.Overrides ?? []];
        bool hasCause = before.Diagnosis is not null && !verdict.Contains("unknown", StringComparison.Ordinal);
        return new Trial(GainOf(before, Run([.. scenario, .. remedy])), hasCause,
            $"{verdict} | {before.Diagnosis?.Cause} | {string.Join(' ', remedy)} | {string.Join(';', scenario)}");
    }

    /// <summary>The improvement of the figure that the verdict names. A rate cannot exceed its load, so reaching that is
    /// enough.</summary>
    private static double GainOf(RunResult before, RunResult after)
    {
        static double Lag(RunResult result) => result.Nodes.Max(node => node.LagMs.P95 ?? 0);
        static double Rise(double from, double to, bool isReached) => Math.Max((to / Math.Max(1, from)) - 1, isReached ? GainMin : -1);
        return RunJudgement.Finding(before) switch
        {
            RunFinding.NodesBehind => 1 - (Lag(after) / Lag(before)),
            RunFinding.QueriesUnanswered =>
                Rise(before.Queries!.AnsweredPerSecond, after.Queries!.AnsweredPerSecond, RunJudgement.AnswersQueries(after)),
            RunFinding.Committed => 1 - (after.Thresholds[0].Actual / before.Thresholds[0].Actual) ?? 0,
            _ => Rise(before.Throughput.CommittedTps, after.Throughput.CommittedTps, !RunJudgement.Saturated(after)),
        };
    }

    private sealed record Trial(double Gain, bool HasCause, string Text);
}
