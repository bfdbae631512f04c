using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Reports.Page;

/// <summary>The key figures of a run, each with its threshold if the scenario has one.</summary>
internal static class KeyFigures
{
    /// <summary>A tile with the paths of the metrics whose thresholds it shows.</summary>
    private sealed record KeyFigure(string Name, string Value, string Unit, string Beneath, params string[] Paths);

    /// <summary>Throughput, finality, memory and any queries, which follow the verdict. Queries come first if they failed most.</summary>
    public static Tiles First(RunResult result, ExperimentDefinition experiment)
    {
        KeyFigure[] queries = result.Queries is { } figures ? [QueryTile(figures)] : [];
        KeyFigure[] tiles = RunJudgement.QueriesFailMost(result) ? [.. queries, .. MainTiles(result)] : [.. MainTiles(result), .. queries];
        return new Tiles(WithThresholds(result, experiment, tiles), IsFirst: true);
    }

    /// <summary>The figures below the first charts.</summary>
    public static Tiles Others(RunResult result, ExperimentDefinition experiment) =>
        new(WithThresholds(result, experiment, OtherTiles(result, experiment)), IsFirst: false);

    private static IEnumerable<Tile> WithThresholds(RunResult result, ExperimentDefinition experiment, IEnumerable<KeyFigure> figures)
    {
        JsonObject summary = SummaryDocument.Build(result);
        foreach (KeyFigure figure in figures)
        {
            string beneath = figure.Beneath;
            List<TileLimit> limits = [];
            foreach ((Threshold threshold, ThresholdOutcome outcome) in experiment.Thresholds.Zip(result.Thresholds))
            {
                string path = MetricLookup.Find(summary, threshold.Metric).Path;
                if (outcome.Expression != threshold.Expression || !figure.Paths.Contains(path))
                    continue;
                string limit = $"{Sign(threshold.Comparison)} {MetricText.Format(path, threshold.Limit)}";
                // A threshold that holds although the load was not carried is not shown as a success.
                limits.Add(new TileLimit(VerdictIcon.Word(outcome), limit, IsMuted: outcome.Passed && !RunJudgement.IsCarried(result)));
                if (!outcome.Passed && !outcome.Undecided && outcome.Actual is { } actual)
                    beneath = outcome.IsAtLeast && actual < threshold.Limit ? "only a lower bound, so not proved"
                        : $"misses by {MetricText.Format(path, Math.Abs(actual - threshold.Limit))}";
            }
            yield return new Tile(figure.Name, figure.Value, figure.Unit, beneath) { Limits = limits };
        }
    }

    private static IEnumerable<KeyFigure> MainTiles(RunResult result)
    {
        Throughput t = result.Throughput.ForClients();
        Distribution finality = result.Finality;
        yield return new("Committed", NumberFormat.Short(t.CommittedTps), "TPS", $"of {NumberFormat.Short(t.OfferedTps)} offered",
            "throughput.committedTps");
        yield return Quantile("Finality p95", finality.P95, finality.IsAtLeast(95),
            finality.P50 is null ? "none of those due in the window became final" : $"p50 {Bound.Of(finality, "p50")}", "finality.p95");
        NodeFigures? largest = result.Nodes.MaxBy(n => n.MemoryPeak);
        string[] peak = largest is null ? [NumberFormat.Nothing, ""] : NumberFormat.Bytes(largest.MemoryPeak).Split(' ');
        yield return new("Memory per node", peak[0], peak[1], largest is null ? "no node measured"
            : $"peak of {largest.Id}; mean {NumberFormat.Bytes(result.Nodes.Average(n => (double)n.MemoryPeak))}", "node.memoryPeak.max");
    }

    private static KeyFigure QueryTile(QueryFigures queries) => new("Queries answered", NumberFormat.Short(queries.AnsweredPerSecond),
        "a second", $"of {NumberFormat.Short(queries.OfferedPerSecond)} offered ({NumberFormat.Percent(QueryWords.RateShare(queries))})",
        "queries.answeredPerSecond", "queries.answeredShare");

    private static IEnumerable<KeyFigure> OtherTiles(RunResult result, ExperimentDefinition experiment)
    {
        (Throughput t, Distribution finality) = (result.Throughput, result.Finality);
        yield return Quantile("Finality p99", finality.P99, finality.IsAtLeast(99),
            finality.Max is null ? "none of those due in the window became final" : $"longest {Bound.Of(finality, "max")}", "finality.p99");
        yield return new("Rejected", NumberFormat.Short(t.Rejected), $"of {NumberFormat.Short(t.Submitted)}",
            t.Rejected == 0 ? "none" : NumberFormat.Percent((double)t.Rejected / Math.Max(1, t.Submitted)) + " of all submitted",
            "throughput.rejected");
        yield return new("Lost", NumberFormat.Count(t.Lost), $"of {NumberFormat.Short(t.Final)}",
            $"abandoned {NumberFormat.Short(t.Abandoned)}, not final {NumberFormat.Short(t.InFlight)}", "throughput.lost");
        yield return new("Elections", NumberFormat.Count(result.Consensus.Elections),
            $"in {NumberFormat.Span(ResultCompletion.ObservedSeconds(result, experiment))}",
            Standstill(result.Consensus), "consensus.elections", "consensus.electionsPerHour", "consensus.leaderlessMs",
            "consensus.standstillMs");
        ContainerFigures? tightest = Findings.Worst(result);
        string full = tightest is null ? NumberFormat.Nothing : NumberFormat.Percent(Findings.Share(tightest));
        yield return new("Memory, tightest container", full.Replace(" %", "", StringComparison.Ordinal), tightest is null ? "" : "% full",
            tightest is null
                ? "no container measured" : $"{NumberFormat.BytesOf(tightest.MemoryPeak, tightest.MemoryLimit)}, {tightest.Id}",
            "container.memoryPeak.max");
    }

    private static KeyFigure Quantile(string name, double? value, bool isAtLeast, string beneath, string path)
    {
        string[] parts = NumberFormat.Milliseconds(value).Split(' ');
        return new(name, (isAtLeast && value is not null ? "≥ " : "") + parts[0], parts.Length > 1 ? parts[1] : "", beneath, path);
    }

    private static string Standstill(ConsensusFigures consensus)
    {
        string leader = consensus.LeaderlessMs > 0 ? $"{NumberFormat.Elapsed(consensus.LeaderlessMs)} without a leader"
            : "a leader during the whole window";
        return consensus.StandstillMs > 0 ? $"{leader}, {NumberFormat.Elapsed(consensus.StandstillMs)} without a commit" : leader;
    }

    private static string Sign(string comparison) => comparison switch { "<=" => "≤", ">=" => "≥", "==" => "=", _ => comparison };
}
