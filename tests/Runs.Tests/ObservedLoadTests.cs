using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Tests.Learning;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests;

public sealed class ObservedLoadTests
{
    /// <summary>Steps of 2 s; null is an unsteady one, in which little became final.</summary>
    private static ObservedLoad Load(double slowdown, params double?[] rates) => new("load.csv", SampleNetwork.Short with
    {
        Steps = [.. rates.Select((tps, i) =>
            new CheckedStep(SampleNetwork.Start.AddSeconds(2 * i), tps is not null, new StepFigures(tps ?? 1, null, null, null), default))],
    }, slowdown);

    private static IReadOnlyList<double> ReadBack(ObservedLoad load)
    {
        using var folder = ScenarioFolder.WithSmall();
        File.WriteAllText(folder[load.Path], load.Text());
        ScenarioReading reading = ScenarioReader.Read(folder["small.yaml"], [$"workload.arrival={{ trace: '{folder[load.Path]}' }}"]);
        Assert.Empty(reading.Errors);
        // The small scenario is shorter than these traces.
        string[] expected = ["workload.trace-peak-unseen", .. ScenarioReader.Read(folder["small.yaml"]).Warnings.Select(w => w.Code)];
        Assert.Empty(reading.Warnings.ExceptBy(expected, w => w.Code));
        return reading.Experiment!.Workload.Trace!;
    }

    [Fact]
    public void Unsteady_steps_are_bridged_and_those_at_the_ends_are_left_out()
    {
        ObservedLoad load = Load(1, null, 100, null, null, 400, null);

        Assert.Equal([100, 100, 200, 200, 300, 300, 400, 400], ReadBack(load));
        Assert.StartsWith("4 steps with a mean of 250 TPS; a straight line bridges 2 ", load.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_load_that_only_rises_is_neither_a_counter_nor_thousands() =>
        Assert.Equal([900.13, 900.13, 901.13], ReadBack(Load(1, 900.126, 901.126, 902.126, 903.126, 904.126)).Take(3));

    [Fact]
    public void The_load_of_a_scale_model_is_written_for_full_speed() =>
        Assert.Equal([600, 1_400, 1_000], ReadBack(Load(4, 100, 200, 300, 400, 250, 250)));
}
