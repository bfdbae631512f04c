using Aurigraph.Capacity.Study;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Tests;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Compares the references with the files of results that have every optional part.</summary>
[Collection(nameof(ReferencePage))]
public sealed class FigureReferenceTests
{
    private static readonly ProjectedFigure[] Projection = [new("finality.p95", 10, 9, 11, 12)];

    [Fact]
    public void Every_figure_of_a_run_is_explained()
    {
        RunResult result = SampleResult.Result with
        {
            Slowdown = 2,
            FinalityCorrected = SampleResult.Result.Finality,
            Operations = SampleResult.Operations,
            Projection = Projection,
            ProjectedBottleneck = SampleResult.Result.Bottleneck,
            Standstills = [new(6_000, 7_000)],
            MemoryShortages = [new("validator-container-1", 2, 1)],
            Warnings = [new("run.not-drained", "Text.")],
            Thresholds = [new("finality.p95 < 1ms", 2, false, false) { IsAtLeast = true, Remark = "Text.", ScaledLimit = 2 }],
            Hosts =
            [
                new()
                {
                    Id = "host", Cores = 1, Containers = 1, CpuUtilisation = 0, EgressUtilisation = 0, IngressUtilisation = 0,
                    DiskUtilisation = 0, Memory = 1, MemoryPeak = 1,
                },
            ],
        };
        using var folder = new ScenarioFolder();
        RunReport.Write(folder["run"], result, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default);
        Explains(WrittenFigures.OfRuns, folder["run"]);
    }

    [Fact]
    public void Every_figure_of_a_capacity_study_is_explained()
    {
        CapacityStudy study = SampleStudies.Drawn(50);
        Duration outage = SampleResult.Experiment.Duration;
        study = study with
        {
            Claims = [.. study.Claims, study.Claims[0] with { Scenario = "another" }],
            Scenarios = [.. study.Scenarios.Select(s => s with { RetryOverload = new(outage, outage), ClaimMode = [new("Text", 1)] })],
        };
        var live = new LiveComparison("live", new DateOnly(2030, 1, 2), study.Environment, Projection);
        using var folder = new ScenarioFolder();
        CapacityReport.Write(study, folder["study"], CapacityReportOptions.Default with { Live = live });
        Explains(WrittenFigures.OfStudies, folder["study"]);
    }

    [Fact]
    public async Task Every_column_of_a_sweep_is_explained()
    {
        const string Key = "batching.maxDelay";
        using var folder = ScenarioFolder.WithSmall();
        await File.WriteAllTextAsync(folder["sweep.yaml"],
            $"schema: aurigraph.sim/sweep/1\nname: delays\nscenario: small.yaml\nvary: {{ {Key}: [5ms, 9ms] }}");
        (await folder.RunAsync("sweep", "sweep.yaml")).Exits(0);
        new ReferencePage("docs/guide/sweeps.md").Explains("sweep.csv", WrittenFigures.In(folder["results/delays"])["sweep.csv"]
            .Select(name => name == Key ? "KEY" : MetricTable.All.Any(m => m.Path == name) ? "METRIC" : name));
    }

    [Fact]
    public void Documented_units_are_those_of_thresholds()
    {
        List<string[]> rows = [.. WrittenFigures.OfRuns.Rows("summary.json"), .. WrittenFigures.OfStudies.Rows("capacity.json")];
        Assert.All(MetricTable.All.Concat(MetricTable.OfStudy).Where(m => m.Unit != MetricUnit.Count), metric =>
        {
            string list = metric.Scope switch
            {
                MetricScope.Run => "",
                MetricScope.Study => "scenarios[].",
                _ => $"{MetricTable.NameOf(metric.Scope)}s[].",
            };
            string unit = metric.Unit switch
            {
                MetricUnit.Milliseconds => "ms",
                MetricUnit.Rate => "TPS",
                MetricUnit.Bytes => "bytes",
                MetricUnit.BytesPerSecond => "bytes/s",
                _ => "ratio",
            };
            Assert.Equal(unit, rows.Single(r => r[0] == list + metric.Path)[1]);
        });
    }

    private static void Explains(ReferencePage page, string folder)
    {
        ILookup<string, string> files = WrittenFigures.In(folder);
        Assert.Equal(files.Select(f => "## " + f.Key).Order(), page.Lines.Where(l => l is ['#', '#', ..]).Order());
        Assert.All(files, file => page.Explains(file.Key, file.Where(name => !file.Any(other => WrittenFigures.IsBelow(other, name)))));
    }
}
