using System.Globalization;
using System.Text.Json.Nodes;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Kills several or all nodes of a live cluster under load at random times, repeatedly, and checks each run: all nodes are up at
/// the end and have the same state, commits resume within <see cref="Timeout"/> seconds of the last restart, and no acknowledged
/// transaction is lost.</summary>
internal static class KillStudy
{
    private const double Rate = 200;
    private const double Timeout = 10;

    /// <summary>Runs the study and prints a line per round.</summary>
    /// <param name="arguments">The program, a folder for its results, and the options <c>--rounds N</c> (default 20), <c>--first N</c>, the
    /// number of the first round (default 1), <c>--seed S</c> (default 1) and <c>--shared</c>.</param>
    /// <returns>The exit code: 0 when every round passed, 3 when one failed.</returns>
    public static int Run(string[] arguments)
    {
        bool shared = StudyOptions.Take(ref arguments, StudyOptions.Shared);
        if (arguments is not [var program, var folder, .. var rest] || rest.Length % 2 != 0)
        {
            Console.Error.WriteLine(
                "Usage: kills PROGRAM FOLDER [--rounds N] [--first N] [--seed S] [--shared]: " +
                "PROGRAM is the executable aurigraph-sim, FOLDER receives the results.");
            return 2;
        }
        int rounds = StudyOptions.Number(rest, "--rounds", 20);
        int first = StudyOptions.Number(rest, "--first", 1);
        int seed = StudyOptions.Number(rest, "--seed", 1);
        int failed = 0;
        for (int round = first; round < first + rounds; round++)
        {
            var plan = KillPlan.Draw((ulong)seed, round, shared);
            string results = Path.GetFullPath(Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"round-{round:000}")));
            IReadOnlyList<string> faults = MachineWatch.Play(() =>
            {
                var run = FaultRun.Execute(program, "kills", plan.ToScenario(Rate), results, "--live");
                List<string> problems = run.Problems();
                if (run.ExitCode == 0 && Recovery(plan, results) is null or > Timeout)
                    problems.Add($"no commit within {Timeout} s of the last restart");
                return (run.ExitCode, problems);
            });
            failed += faults.Count > 0 ? 1 : 0;
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"round {round}: {plan.Dissemination}, {plan.Kills.Count} kills, last restart at {plan.LastStart:0.0} s: {(faults.Count == 0 ? Told(plan, results) : string.Join("; ", faults))}"));
        }
        Console.WriteLine($"{rounds - failed} of {rounds} rounds passed.");
        return failed == 0 ? 0 : 3;
    }

    private static string Told(KillPlan plan, string results)
    {
        JsonNode throughput = Summary(results)["throughput"]!;
        return string.Create(CultureInfo.InvariantCulture,
            $"first commit after {Recovery(plan, results):0.0} s, {throughput["final"]} transactions acknowledged, none lost, all states equal");
    }

    /// <summary>Time from the last restart to the end of the first whole second with a commit; null when there is none.</summary>
    private static double? Recovery(KillPlan plan, string results)
    {
        foreach (string line in File.ReadLines(Path.Combine(results, "kills", "timeline.csv")).Skip(1))
        {
            string[] cells = line.Split(',');
            double second = double.Parse(cells[0], CultureInfo.InvariantCulture);
            if (second >= plan.LastStart && double.Parse(cells[3], CultureInfo.InvariantCulture) > 0)
                return second + 1 - plan.LastStart;
        }
        return null;
    }

    private static JsonNode Summary(string results) => JsonNode.Parse(File.ReadAllText(Path.Combine(results, "kills", "summary.json")))!;
}
