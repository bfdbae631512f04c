using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Draws;

/// <summary>The catalog gives ranges for its guesses. Draws from these ranges must be valid scenarios.</summary>
public sealed class CatalogDrawTests
{
    private const int Draws = 24;

    public static TheoryData<string> Scenarios => [.. Catalog.BuiltIn.Scenarios().Select(s => s.Name)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Guesses_are_consistent_and_a_scenario_that_fits_as_stated_fits_in_nearly_all_draws(string name)
    {
        ScenarioReading reading = ScenarioReader.Read(name);
        Assert.True(reading.IsValid);
        var points = new SobolSequence(reading.Experiment.Seed);
        ScenarioDraw[] draws = [.. Enumerable.Range(0, Draws)
            .Select(draw => reading.Draws.At([.. reading.Draws.Inputs.Select((_, i) => (double?)points.At(draw, i))]))];

        Assert.All(draws, d => Assert.Equal("", d.Error));
        if (MemoryFit.Check(reading.Experiment) is null)
            Assert.InRange(draws.Count(d => MemoryFit.Check(d.Experiment!) is not null), 0, Draws / 20);
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void The_closed_form_of_a_draw_is_its_lowest_ceiling(string name)
    {
        IScenarioDraws scenario = ScenarioReader.Read(name).Draws!;
        var study = new DrawStudy(scenario, new SharedDimensions([scenario]), 1);
        (Ceiling lowest, double found) = (CeilingLadder.Of(study.Experiment(0)!)[0], study.ClosedForm(0));
        bool IsFullAt(double tps) => CeilingLadder.Overloads(study.Experiment(0)!, tps).Any(one => one.Rung.Resource == lowest.Resource);

        // A resource whose use drops with larger batches becomes full twice, and either rate may be found.
        bool becomesFullAgain = found > lowest.Tps && !IsFullAt(found) && IsFullAt(found * 1.0002);
        Assert.True(becomesFullAgain || (found >= lowest.Tps * 0.9998 && found <= lowest.Tps * 1.00001), $"{found} for {lowest.Tps}");
    }

    [Theory]
    [InlineData("baseline")]
    [InlineData("option-a")]
    [InlineData("option-b")]
    [InlineData("option-c")]
    public void Values_with_conflicting_sources_are_inputs_of_every_option(string name)
    {
        IReadOnlyList<UncertainInput> inputs = ScenarioReader.Read(name).Draws!.Inputs;

        Assert.Contains(inputs, i => i is { Path: "workload.transactionSize", Nominal: "250B", Low: "250B", High: "768B" });
        Assert.Contains(inputs, i => i is { Path: "crypto.scheme", Among.Count: 3 });
        Assert.Contains(inputs, i => i is { Path: "consensus.quorum", Among.Count: 2 });
        Assert.Contains(inputs,
            i => i is { Path: "deployment.containers[0].storage.cache" or
                "deployment.containers[0].storage.writeBuffer", Owner: "validator containers" });
    }
}
