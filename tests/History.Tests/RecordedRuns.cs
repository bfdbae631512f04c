using Aurigraph.Measurement;
using Aurigraph.Runs.Tests;

namespace Aurigraph.History.Tests;

/// <summary>A temporary history with variants of the small run.</summary>
internal sealed class RecordedRuns : IDisposable
{
    private readonly ScenarioFolder _folder = new();

    public HistoryLocation Location => HistoryLocation.Parse(_folder["history.db"]);

    /// <summary>Records a run. Runs with different edits count as runs of different scenario files.</summary>
    public void Add(ulong seed, double tps, string edit = "", int exitCode = 0, string mode = "simulation")
    {
        RunResult small = SmallRun.Run.Result;
        string yaml = $"{SmallRun.Scenario.Reading.ResolvedYaml}\n# {edit}\n";
        new HistoryRecorder(Location, Assert.Fail).Add("run",
            small with { Seed = seed, Mode = mode, Throughput = small.Throughput with { CommittedTps = tps } },
            SmallRun.Scenario with { Reading = SmallRun.Scenario.Reading with { ResolvedYaml = yaml } }, exitCode);
    }

    public void Dispose() => _folder.Dispose();
}
