using System.Globalization;
using System.Text.Json.Nodes;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Wipes the disk of a validator and crashes another one at random times, repeatedly, simulated or live, and checks each run: no
/// acknowledged transaction is lost, none is applied twice, and at the end all validators vote and have the same state.</summary>
internal static class WipeStudy
{
    private const double Rate = 200;

    /// <summary>Runs the study and prints a line per run.</summary>
    /// <param name="arguments">The program, a folder for its results, and the options <c>--losses N</c>, <c>--each N</c> (losses per run),
    /// <c>--spacing S</c> (seconds between losses), <c>--seed S</c>, <c>--live</c> and <c>--shared</c>.</param>
    /// <returns>The exit code: 0 when every run passed, 3 when one failed.</returns>
    public static int Run(string[] arguments)
    {
        bool live = StudyOptions.Take(ref arguments, "--live");
        bool shared = StudyOptions.Take(ref arguments, StudyOptions.Shared);
        if (arguments is not [var program, var folder, .. var rest] || rest.Length % 2 != 0)
        {
            Console.Error.WriteLine(
                "Usage: wipes PROGRAM FOLDER [--losses N] [--each N] [--spacing S] [--seed S] [--live] [--shared]: " +
                "PROGRAM is the executable aurigraph-sim, FOLDER receives the results. " +
                "Each loss must be complete before the next one of the run, or a quorum loses its data: " +
                "use a larger spacing on a busy machine.");
            return 2;
        }
        int losses = StudyOptions.Number(rest, "--losses", 100);
        int each = StudyOptions.Number(rest, "--each", 1);
        int spacing = StudyOptions.Number(rest, "--spacing", live ? 14 : 6);
        int seed = StudyOptions.Number(rest, "--seed", 1);
        int whole = 0;
        int done = 0;
        for (int round = 1; done < losses; round++)
        {
            var plan = WipePlan.Draw((ulong)seed, round, Math.Min(each, losses - done), spacing, shared);
            string results = Path.GetFullPath(Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"run-{round:000}")));
            IReadOnlyList<string> faults = MachineWatch.Play(() => Execute(program, plan, results, live));
            done += plan.Losses.Count;
            whole += faults.Count == 0 ? plan.Losses.Count : 0;
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"run {round}: {string.Join(", ", plan.Losses.Select(l => $"{l.Wiped} at {l.At:0.0} s and {l.Other} {l.Dies - l.At:0.00} s later"))}: {(faults.Count == 0 ? Told(results) : string.Join("; ", faults))}"));
        }
        Console.WriteLine($"{whole} of {done} disk losses passed.");
        return whole == done ? 0 : 3;
    }

    private static (int ExitCode, IReadOnlyList<string> Problems) Execute(string program, WipePlan plan, string results, bool live)
    {
        string nodes = Path.Combine(results, "nodes");
        if (Directory.Exists(nodes))
            Directory.Delete(nodes, recursive: true);
        var run = FaultRun.Execute(program, "wipes", plan.ToScenario(Rate), results, live ? ["--live", "--keep", nodes] : []);
        List<string> problems = run.Problems();
        if (run.ExitCode == 0 && (int)run.Summary["consensus"]!["voters"]! is var voters && voters != plan.Validators)
            problems.Add($"{voters} of {plan.Validators} validators vote");
        return (run.ExitCode, problems);
    }

    private static string Told(string results) =>
        $"{Summary(results)["throughput"]!["final"]} transactions acknowledged, none lost, all validators vote, all states equal";

    private static JsonNode Summary(string results) => JsonNode.Parse(File.ReadAllText(Path.Combine(results, "wipes", "summary.json")))!;
}
