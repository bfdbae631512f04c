using Aurigraph.History.Regression.Events;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Tests.Regression.Events;

public class EventDivergenceTests
{
    [Fact]
    public void Equal_runs_have_no_divergence() => Assert.Null(Find(Load("seed=5"), Load("seed=5")));

    [Fact]
    public void The_first_different_event_stands_between_common_events_and_what_follows()
    {
        EventDivergence divergence = Find(Load("seed=5"), Load("seed=5", "batching.maxDelay=20ms"))!;

        Assert.Equal(10, divergence.Common.Count);
        Assert.Contains("closes a batch", divergence.First[0].Text, StringComparison.Ordinal);
        Assert.NotEqual(divergence.First[0], divergence.Second[0]);
        Assert.Equal((5, 5), (divergence.First.Count, divergence.Second.Count));
    }

    [Fact]
    public void A_difference_far_into_the_run_is_found_behind_equal_blocks()
    {
        // Both runs have the same load up to the end of the shorter one.
        EventDivergence divergence = Find(Load("duration=1s"), Load("duration=2s"))!;

        Assert.True(divergence.Equal > EventComparison.BlockSize, $"Only {divergence.Equal} events were equal.");
        Assert.True(divergence.Second.Count > 0);
    }

    private static EventDivergence? Find(LoadedScenario first, LoadedScenario second) =>
        EventDivergence.Find(first, second, null, CancellationToken.None);

    private static LoadedScenario Load(params string[] overrides)
    {
        using var folder = ScenarioFolder.WithSmall();
        ScenarioReading reading = ScenarioReader.Read(folder["small.yaml"], overrides);
        return new LoadedScenario("small.yaml", overrides, reading.Experiment!, reading);
    }
}
