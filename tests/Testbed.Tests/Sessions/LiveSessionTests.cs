using Aurigraph.Calibration.Projection;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Tests.Sessions;

[Trait("Category", "live")]
public sealed class LiveSessionTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_run_cancelled_before_it_measures_leaves_no_files()
    {
        Assert.ThrowsAny<OperationCanceledException>(() =>
            Run(new LiveArguments(InProcess: true, null, null), new CancellationToken(canceled: true)));

        Assert.Equal(["alone.yaml", "results"], _folder.Entries);
    }

    [Fact]
    public void A_projection_without_a_pilot_has_every_stage_and_can_be_repeated()
    {
        File.WriteAllText(_folder["costs.yaml"], "base: reference\n");

        RunResult result = Run(new LiveArguments(InProcess: true, null, _folder["costs.yaml"]) { Pilot = false }, CancellationToken.None);

        Assert.Equal(["admission", "batching", "dissemination", "ordering", "disk", "apply"], result.ProjectionStages.Select(s => s.Metric));
        Assert.All(result.ProjectionStages, s => Assert.True(s is { Projected: > 0, Measured: > 0 }, s.Metric));
        Assert.False(result.ProjectionBasis!.Pilot);
        ScenarioReading again = ScenarioReader.ReadText(result.ProjectionBasis.Scenario, "projected.yaml");
        Assert.Equal(result.ProjectionBasis.TraceHash,
            Simulator.Run(new LoadedScenario("projected.yaml", [], again.Experiment!, again), null, null, CancellationToken.None).Result.TraceHash);
    }

    [Fact]
    public void A_missing_cost_table_is_refused_before_the_pilot()
    {
        LiveRunException refusal = Assert.Throws<LiveRunException>(
            () => Run(new LiveArguments(InProcess: true, null, _folder["missing.yaml"]), CancellationToken.None));

        Assert.True(refusal.IsRefusal);
        Assert.Contains("missing.yaml", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(["alone.yaml"], _folder.Entries);
    }

    private RunResult Run(LiveArguments live, CancellationToken cancellation)
    {
        ScenarioReading reading = ScenarioReader.Read(_folder["alone.yaml"], []);
        var scenario = new LoadedScenario(_folder["alone.yaml"], [], reading.Experiment!, reading);
        return ProjectedRun.Run(new LiveRequest(scenario, _folder["results"], live, new Silence()), cancellation);
    }

    private sealed class Silence : IProgressDisplay, IProgressTask
    {
        public IProgressTask Begin(string name) => this;

        public void Say(string line)
        {
            // Nobody watches.
        }

        public void Note(string line) => Say(line);

        public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
        {
            // Nobody watches.
        }

        public void Dispose()
        {
            // Nothing is held.
        }
    }
}
