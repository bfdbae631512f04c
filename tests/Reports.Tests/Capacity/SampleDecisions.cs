using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Capacity;

/// <summary>Made-up answers of a search, and studies with them.</summary>
internal static class SampleDecisions
{
    /// <summary>A load that ends after seven hours.</summary>
    public static HorizonVerdict Horizon { get; } = new()
    {
        Horizon = Duration.FromSeconds(48 * 3_600),
        Tps = 1_000_000,
        Ends = [new(HorizonLimit.Disk, 7 * 3_600, "the disk of slim-container-1 is full")],
        Sentence = "holds for 7 h: the disk of slim-container-1 is full (at 1.0M TPS)",
        Disks = [new("slim-container-1", 8_000_000_000_000, 0, 0, 54e12)],
        Memory = [new("slim-container-1", 256_000_000, 90e6)],
        Lags = [new(NodeId.Validator(2), 0.001, 1e6)],
        MergeDebtBytesPerSecond = 0,
        ElectionsPerHour = new(0, 0, 10),
    };

    /// <summary>A study whose scenarios all plan a million and miss it, with a design that carries a rate.</summary>
    public static CapacityStudy Searched(CapacityStudy study, double carried = 1_000_000)
    {
        study = study with { Scenarios = [.. study.Scenarios.Select(s => s with { Experiment = PlanningAMillion(s.Experiment) })] };
        ScenarioCapacity subject = study.Subject!;
        var design = new Plan
        {
            Outcome = PlanOutcome.Reached,
            Aims = [PlanAim.Cheapest],
            Target = new PlanTarget(carried, []),
            Headroom = SearchConstants.Headroom,
            Now = subject.Ceilings,
            Planned = [.. subject.Ceilings.Take(1).Select(c => c with { Tps = 1.08 * carried })],
            Experiment = subject.Experiment,
            Changes = [new("storage.state", "disk", "memory")],
            GivesUp = ["it tolerates the loss of 1 validator instead of 9"],
            PriceNow = 1_455,
            PricePlanned = 2_018,
            Bill = new Bill("EUR", "guessed prices", Horizon.Horizon,
                [new(BillKind.Machine, new BilledMachine("a", null, [], []), "large", 2_018)], ["tax"]),
            Floor = new LatencyFloor(0, 0, 0, 0, 0, 0, 0, 0, 0),
            DrawnTps = (0, 1.6 * carried),
            Chances = new PlanChances(32, 2, null),
            Trial = new DesignTrial(subject.Experiment, SampleResult.Result, Horizon,
                [new("validator-container-2", 287, Duration.FromSeconds(6), SampleResult.Result, null)], null),
        };
        const string Shortfall = "it holds in 2 of 32 draws, and 29 are needed";
        var order = new Order(design, new Assurance([.. Enumerable.Repeat(carried / 2, 32)], 2, 29, "log-writer", 0.9, Shortfall), Shortfall);
        var answer = new PlanAnswer { Scenario = subject.Experiment, Rules = PlanRules.Default, First = design };
        return study with { Search = carried < 1_000_000 ? answer with { Nearest = design } : answer with { Order = order } };
    }

    /// <summary>A study whose subject sustains a load with balances in memory, with cases and a contrast.</summary>
    public static CapacityStudy Tuned(CapacityStudy study, double tps)
    {
        ScenarioCapacity subject = study.Subject!;
        var best = new BestSettings([new("storage.state", "disk", "memory")], 1.2 * tps, tps)
        {
            Experiment = subject.Experiment with { Storage = subject.Experiment.Storage with { State = StateMode.Memory } },
            Finality = SampleResult.Result.Finality,
            GivesUp = ["all balances must fit into the memory of each node"],
            Likely = new(0.5 * tps, 1.5 * tps),
            ScenarioText = SampleResult.Yaml,
        };
        return study with
        {
            Scenarios = [.. study.Scenarios.Select(s => s == subject ? s with { Tuned = best } : s)],
            Cases = [new("100M accounts", 3_000, 0)],
            Contrast = new(study.Scenarios[0].Name, subject.Name, [new(["deployment.containers"], "4×3", "4×5", -0.4)]),
        };
    }

    /// <summary>A tuned study whose best settings were judged, with a division that sustains a load, and a simulated case.</summary>
    public static CapacityStudy Advised(CapacityStudy tuned, double divided)
    {
        ScenarioCapacity subject = tuned.Subject!;
        BestSettings Judged(double tps) => subject.Tuned! with
        {
            SustainedTps = tps,
            CeilingTps = 1.2 * tps,
            Judged = subject with
            {
                Experiment = subject.Tuned.Experiment, Knee = new(tps, tps, tps, tps, tps), Likely = new(0.5 * tps, 1.5 * tps),
                RecoveringTps = Math.Min(tps, subject.Experiment.Workload.PeakRate), Horizon = Horizon, Tuned = null,
            },
        };
        BestSettings best = Judged(subject.Tuned!.SustainedTps);
        var asked = new StudyCase("disk=nvme", 3_000, 4_000)
        {
            IsSimulated = true, IsAsked = true, Written = best.Judged, Best = best.Judged, Files = [new("what-if-1.yaml", SampleResult.Yaml)],
        };
        return tuned with
        {
            Scenarios = [.. tuned.Scenarios.Select(s => s == subject ? s with { Tuned = best, RecoveringTps = 1 } : s)],
            Steps = [new(StepKind.Division, Judged(divided))],
            Cases = [.. tuned.Cases, asked],
        };
    }

    private static ExperimentDefinition PlanningAMillion(ExperimentDefinition experiment) => experiment with
    {
        Workload = experiment.Workload with { Stages = [new(Duration.Zero, experiment.LoadTime, new Rate(1e6), new Rate(1e6))] },
    };
}
