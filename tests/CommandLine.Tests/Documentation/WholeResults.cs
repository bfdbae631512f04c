using Aurigraph.Capacity.Study;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Tests;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Writes results that have every optional part.</summary>
internal static class WholeResults
{
    private static readonly ProjectedFigure[] Projection = [new("finality.p95", 10, 9, 11, 12)];

    public static void WriteRun(string folder)
    {
        RunResult result = SampleResult.Result with
        {
            Slowdown = 2,
            EmulatesHardware = true,
            MachineSpeed = new(1, 1, 1, 0) { Rows = [new(0, 1, 1, 0)] },
            Traffic = new(1, 2),
            Software = "etcd",
            ApplicationName = "shop",
            ApplicationVersion = 2,
            FailedCheck = "projected memory is off by 20 %",
            FinalityCorrected = SampleResult.Result.Finality,
            Operations = SampleResult.Operations,
            Kinds = [new("swap", 1, 2, SampleResult.Result.Finality)],
            Outcomes = [new("swap", 3, 2, 1)],
            Profile = new(
                [new(SampleResult.Result.Bottleneck, [new(WorkKind.Syncs, 1)])],
                new([new(1, [new(WaitPhase.Ordering, new(WaitCause.Distance), 1)])]), WaitProfile.Empty),
            Queries = new(2, 2, 0, SampleResult.Result.Finality, SampleResult.Result.Finality),
            Projection = Projection,
            ProjectionStages = [new("disk", 2, 1, 3, 2)],
            ProjectionBasis = new(Pilot: false, 1, "0", SampleResult.Yaml),
            ProjectedBottleneck = SampleResult.Result.Bottleneck,
            ModelIntervals = [new("p50", 10, 8, 13)],
            OutsideValidated = "Text",
            Diagnosis = new("cores", "Text.", new("Text.", ["seed=1"])),
            Standstills = [new(6_000, 7_000)],
            MemoryShortages = [new("validator-container-1", 2, 1)],
            Warnings = [new("run.not-drained", "Text.")],
            Thresholds = [new("finality.p95 < 1ms", 2, false, false) { IsAtLeast = true, Remark = "Text.", ScaledLimit = 2 }],
            Cluster = [new("host", "10.0.0.1", "cpu", 1, 2, 3) { LostAtMs = 4 }],
            Hosts =
            [
                new()
                {
                    Id = "host", Cores = 1, Containers = 1, CpuUtilisation = 0, EgressUtilisation = 0, IngressUtilisation = 0,
                    DiskUtilisation = 0, Memory = 1, MemoryPeak = 1,
                },
            ],
        };
        RunReport.Write(folder, result, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default);
    }

    public static void WriteStudy(string folder)
    {
        CapacityStudy study = SampleDecisions.Advised(SampleDecisions.Tuned(SampleDecisions.Searched(SampleStudies.Drawn(50)), 350_000), 600_000);
        Duration outage = SampleResult.Experiment.Duration;
        var confirming = new ConfirmingRun
        {
            Slowdown = 2, Seconds = 1, MachineSpeed = 1, OfferedTps = 2, CommittedTps = 1, IsSustained = true, BlindTps = 1,
            ProjectedTps = 1, Bottleneck = SampleResult.Result.Bottleneck, ProjectedBottleneck = SampleResult.Result.Bottleneck,
            HasSameBottleneck = true, Nodes = 1, KneeShare = 1,
        };
        study = study with
        {
            Unfinished = SampleStudies.Stopped(0).Unfinished,
            Claims = [.. study.Claims, study.Claims[0] with { Scenario = "another" }],
            Scenarios = [.. study.Scenarios.Select(s => s with
            {
                FallbackReason = "text",
                Confirmation = new() { Overload = confirming, Steady = confirming },
                RetryOverload = new(outage, outage), ClaimMode = [new("Text", 1)],
                Horizon = SampleDecisions.Horizon with { Snapshot = new(1, 1, Experiment.SnapshotLimit.Rate) },
                Experiment = s.Experiment with
                {
                    Application = new Bank.SmallBank(),
                    Costs = s.Experiment.Costs with { Software = "etcd", FailedCheck = "all" },
                },
            })],
        };
        var live = new LiveComparison("live", new DateOnly(2030, 1, 2), study.Environment, Projection);
        CapacityReport.Write(study, folder, CapacityReportOptions.Default with { Live = live });
    }
}
