using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Simulation;
using Aurigraph.Units;

namespace Aurigraph.History.Regression;

/// <summary>Finds the first delivery that differs between two runs. It repeats both runs and captures the first differing block. If this
/// program can no longer reproduce the recorded run, it shows how the block ends now.</summary>
public static class DivergenceSearch
{
    /// <summary>Describes the difference; empty if the traces are equal or the search was cancelled.</summary>
    public static IReadOnlyList<string> Find(RecordedScenario recorded, Golden now, CancellationToken cancellation)
    {
        Golden stored = recorded.Golden;
        int block = GoldenComparison.FirstDifferingBlock(stored.Blocks, now.Blocks);
        if (block < 0)
            return [];
        IReadOnlyList<string> ours = block < now.Blocks.Count
            ? Simulator.Capture(recorded.Scenario.Experiment, block, new VirtualTime(now.Blocks[block].At), cancellation).Captured
            : [];
        IReadOnlyList<string>? theirs = block < stored.Blocks.Count ? Recorded(recorded, block, cancellation) : null;
        if (cancellation.IsCancellationRequested)
            return [];
        return theirs is null ? Divergence.EndOfBlock(ours) : Divergence.FirstDelivery(theirs, ours);
    }

    /// <summary>Repeats the recorded run and returns the deliveries in the block; null if this program no longer reproduces it.</summary>
    private static IReadOnlyList<string>? Recorded(RecordedScenario recorded, int block, CancellationToken cancellation)
    {
        GoldenBlock expected = recorded.Golden.Blocks[block];
        Catalog? catalog = ReferenceCostLines.Of(recorded.Golden) is { } table ? ReferenceTables.CatalogWith(table.Name) : null;
        ScenarioReading reading = ScenarioReader.ReadText(string.Join('\n', recorded.Golden.Scenario), recorded.Path, catalog: catalog);
        if (!reading.IsValid)
            return null;
        SimulationOutcome outcome = Simulator.Capture(reading.Experiment, block, new VirtualTime(expected.At), cancellation);
        return outcome.Blocks.Count > block && GoldenBlock.Of(outcome.Blocks[block]).Matches(expected) ? outcome.Captured : null;
    }
}
