using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Measurement;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Replacing;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>The phases of a rehearsal, except the last one, which summarizes the others.</summary>
public static class Phases
{
    private const double HealthyShare = 0.99;

    /// <summary>Checks that the resolved scenario reads back unchanged.</summary>
    public static StepFindings Initialise(LoadedScenario scenario)
    {
        ScenarioReading again = ScenarioReader.ReadText(scenario.Reading.ResolvedYaml, scenario.File);
        Deployment deployment = scenario.Experiment.Deployment;
        return new StepFindings($"{NumberFormat.Plural(deployment.AllNodes.Count(), "node")} in " +
            $"{NumberFormat.Plural(deployment.Containers.Count, "container")}, seed {scenario.Experiment.Seed}")
            .Asks(again.IsValid && again.ResolvedYaml == scenario.Reading.ResolvedYaml,
                "the resolved scenario does not read back unchanged");
    }

    /// <summary>Checks that all containers have enough memory to start, and reports the warnings.</summary>
    public static StepFindings Prepare(LoadedScenario scenario)
    {
        List<Container> full = [.. scenario.Experiment.Deployment.Containers.Where(c => c.FixedMemory > c.Memory)];
        IReadOnlyList<ScenarioWarning> warnings = scenario.Reading.Warnings;
        double least = scenario.Experiment.Deployment.Containers.Min(c => 1 - ((double)c.FixedMemory.Bytes / c.Memory.Bytes));
        string left = full.Count == 0 ? $"{NumberFormat.Percent(least)} of the tightest container is left for the load, " : "";
        string codes = string.Join(", ", warnings.Select(w => w.Code).Distinct(StringComparer.Ordinal));
        return new StepFindings(left + (warnings.Count == 0 ? "no warnings" : $"warnings: {codes}"))
            .Asks(full.Count == 0, full.Count == 0
                ? "" : $"{NumberFormat.Plural(full.Count, "container")} cannot start, " +
                $"{full[0].Id} needs {NumberFormat.Bytes(full[0].FixedMemory.Bytes)} of {NumberFormat.Bytes(full[0].Memory.Bytes)}");
    }

    /// <summary>Writes the rollout files to a temporary folder and reads them back.</summary>
    public static StepFindings Upload(LoadedScenario scenario)
    {
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("aurigraph-rehearsal-");
        try
        {
            string folder = Path.Combine(scratch.FullName, "rollout");
            ExperimentDefinition stated = scenario.Experiment;
            LiveSettings live = stated.Live with { Access = EarlierRollout.Of(stated, folder).AccessFor(stated) };
            IReadOnlyList<RolloutFile> files =
                RolloutFiles.Of(stated with { Live = live }, scenario.Reading.ResolvedYaml, ClusterSecret.Draw());
            RolloutFolder.Write(folder, files);
            int same = files.Count(f => File.ReadAllText(Path.Combine(folder, f.Path)) == f.Content);
            return new StepFindings($"{files.Count} files, {NumberFormat.Bytes(files.Sum(f => (double)f.Content.Length))}")
                .Asks(same == files.Count, $"{Counted.With(files.Count - same, "file", "does", "do")} not read back as written");
        }
        catch (RolloutException problem)
        {
            return new StepFindings("").Asks(false, problem.Message);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    /// <summary>Checks that the hosts have enough memory for their containers. Overcommitted cores are reported, but are not a
    /// failure.</summary>
    public static StepFindings Infrastructure(Deployment deployment)
    {
        IReadOnlyList<HostNeed> needs = HostNeed.Of(deployment);
        if (needs.All(n => n.Host is null))
            return StepFindings.Skipped($"the scenario has no hosts; its containers need {needs.Sum(n => n.CoreLimits):0.##} cores and " +
                $"{NumberFormat.Bytes(needs.Sum(n => (double)n.MemoryLimits.Bytes))} by their limits");
        return new StepFindings(string.Join(", ", needs.Where(n => n.Host is not null).Select(n => FormattableString.Invariant(
                $"{n.Host}: {n.CoreLimits:0.##} cores assigned, {n.Cores:0.##} available")
                + (n.IsCoreOverCommitted ? FormattableString.Invariant($" ({n.CoreCommitment:0.#} x)") : ""))))
            .Asks(needs.All(n => n.Fits),
                string.Join(", ", needs.Where(n => !n.Fits).Select(n => $"{n.Host} has too little memory before the first transaction")));
    }

    /// <summary>Checks that a leader is elected and all nodes are up.</summary>
    public static StepFindings Cluster(RehearsalRuns runs)
    {
        RunResult result = runs.Quiet.Result;
        LeaderSpan? first = result.Leaders.Count > 0 ? result.Leaders[0] : null;
        int up = result.Nodes.Count(n => n.Up);
        return new StepFindings(first is null
            ? "" : $"{first.Leader} led {(first.StartMs > 0 ? $"after {NumberFormat.Elapsed(first.StartMs)} " : "")}in term " +
            $"{first.Term}; {up} of {Counted.Of(result.Nodes.Count, "node")} up")
            .Asks(first is not null, "no leader was elected")
            .Asks(up == result.Nodes.Count, $"{result.Nodes.Count - up} of {NumberFormat.Plural(result.Nodes.Count, "node")} " +
                $"{(result.Nodes.Count - up == 1 ? "is" : "are")} down");
    }

    /// <summary>Checks that nodes pass their health probes.</summary>
    public static StepFindings Health(RehearsalRuns runs)
    {
        HealthFigures health = runs.Quiet.Result.Health;
        return new StepFindings($"{NumberFormat.Percent(health.PassRate)} of the probes passed, " +
            NumberFormat.Plural(health.Restarts, "restart"))
            .Asks(health.PassRate >= HealthyShare, $"fewer than {NumberFormat.Percent(HealthyShare)} of the probes passed")
            .Asks(health.Restarts == 0, "nodes were restarted");
    }

    /// <summary>Checks that 10,000 transactions all become final.</summary>
    public static StepFindings Smoke(RehearsalRuns runs)
    {
        Throughput t = runs.Smoke.Result.Throughput;
        return new StepFindings($"{NumberFormat.Count(t.Final)} of {NumberFormat.Count(t.Submitted)} final")
            .Asks(t.Submitted >= RehearsalLoads.SmokeTransactions,
                $"fewer than {NumberFormat.Count(RehearsalLoads.SmokeTransactions)} were submitted")
            .Asks(t.Final == t.Submitted,
                $"{NumberFormat.Count(t.Rejected)} were rejected and {NumberFormat.Count(t.InFlight + t.Abandoned)} did not become final");
    }

    /// <summary>Runs the scenario at its peak load and checks that it is committed and that the thresholds hold.</summary>
    public static StepFindings Benchmark(RehearsalRuns runs)
    {
        RunResult result = runs.Benchmark.Result;
        List<ThresholdOutcome> failed = [.. result.Thresholds.Where(t => !t.Passed && !t.Undecided)];
        int undecided = result.Thresholds.Count(t => t.Undecided);
        string thresholds = result.Thresholds.Count == 0 ? "the scenario has no thresholds"
            : $"{result.Thresholds.Count(t => t.Passed)} of {NumberFormat.Plural(result.Thresholds.Count, "threshold")} " +
                (result.Thresholds.Count(t => t.Passed) == 1 ? "holds" : "hold") +
                (undecided > 0 ? $", {undecided} cannot be decided in so short a run" : "");
        return new StepFindings($"{NumberFormat.Short(result.Throughput.CommittedTps)} of " +
            $"{NumberFormat.Short(result.Throughput.OfferedTps)} TPS committed, p95 {NumberFormat.Milliseconds(result.Finality.P95)}; " +
            thresholds)
            .Asks(result.Throughput.Final > 0, "nothing became final")
            .Asks(result.Throughput.CommittedTps >= TestCategories.CommittedShareMin * result.Throughput.OfferedTps,
                $"the load was not carried{GrowthCriterion.Cause(result)}")
            .Asks(failed.Count == 0, string.Join(", ", failed.Select(f => $"{f.Expression} does not hold")));
    }

    /// <summary>Checks that nodes provide every metric of the dashboard.</summary>
    public static StepFindings Monitoring(RehearsalRuns runs)
    {
        // Simulated nodes have no file system to ask for its size.
        string[] liveOnly = runs.Quiet.Result.Mode == "live" ? [] : [MetricNames.DiskFree, MetricNames.DiskSize];
        string[] expected = [.. MetricNames.All.Select(m => m.Name).Except(liveOnly, StringComparer.Ordinal)];
        List<string> missing = [.. expected.Except(runs.Quiet.Metrics, StringComparer.Ordinal)];
        string leftOut = liveOnly.Length == 0 ? "" : "; those of free disk space need --live";
        return new StepFindings($"{expected.Length - missing.Count} of {expected.Length} metrics have a value{leftOut}")
            .Asks(missing.Count == 0, $"no value for {string.Join(", ", missing)}");
    }
}
