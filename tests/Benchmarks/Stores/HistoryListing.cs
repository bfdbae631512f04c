using System.Diagnostics;
using Aurigraph.History;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>Measures how long it takes to open a history, read its results and format them as a table.</summary>
internal static class HistoryListing
{
    private const int Results = 10_000;
    private const int Rounds = 11;
    private const int MillisecondsMax = 200;

    /// <summary>Fills an empty history and measures it. Returns 3 if the median is too long, and 2 if the history is not empty.</summary>
    public static int Run(string place)
    {
        var location = HistoryLocation.Parse(place);
        using (var history = ResultHistory.Open(location, creates: true))
        {
            if (history.List(1).Count > 0)
            {
                Console.Error.WriteLine($"{location} has results; name a new history.");
                return 2;
            }
            Fill(history);
        }
        Measure(location, 1);
        return Measure(location, Results) < MillisecondsMax ? 0 : 3;
    }

    private static void Fill(ResultHistory history)
    {
        ScenarioReading reading = ScenarioReader.Read("quickstart");
        var scenario = new LoadedScenario("quickstart", [], reading.Experiment!, reading);
        string summary = SummaryDocument.Text(Simulator.Run(scenario, null, null, CancellationToken.None).Result);
        for (uint i = 0; i < Results; i++)
        {
            var facts = new ResultFacts("run", "quickstart", "0123456789abcdef", "simulation", "0.1.0", ProgramBuild.Id, i, 0, "results");
            long id = history.Add(new NewResult(facts, new KeyFigures(5_000 + i, 9.8, null), summary, reading.ResolvedYaml),
                DateTimeOffset.UtcNow);
            if (i % 100 == 0)
                history.Tag(id, $"release-{i}", moves: false);
        }
    }

    private static double Measure(HistoryLocation location, int count)
    {
        List<double> times = [];
        int rows = 0;
        for (int round = 0; round < Rounds; round++)
        {
            var watch = Stopwatch.StartNew();
            using var history = ResultHistory.Open(location, creates: false);
            rows = HistoryText.Lines(history.List(count)).Count - 1;
            times.Add(watch.Elapsed.TotalMilliseconds);
        }
        double median = times.Order().ElementAt(Rounds / 2);
        Console.WriteLine($"{rows,6} listed: first {times[0]:0.0} ms, median {median:0.0} ms, slowest {times.Max():0.0} ms");
        return median;
    }
}
