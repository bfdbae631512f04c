using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Runs rounds of mixed faults live, then simulates the same schedule, and compares the time without commits. The simulation gets
/// one figure of the live run: the mean time that a process needed to start.</summary>
internal static class MixedFaultStudy
{
    private const int RecoveryInTimeoutsMax = 10;

    /// <summary>Runs the study and prints a table.</summary>
    /// <param name="arguments">The program, a folder for its results, and the options <c>--rounds N</c> (default 100), <c>--each N</c>
    /// (rounds per run, default 50), <c>--seed S</c> and <c>--shared</c>.</param>
    /// <returns>The exit code: 0 if nothing was lost and every round recovered in time, otherwise 3.</returns>
    public static int Run(string[] arguments)
    {
        bool shared = StudyOptions.Take(ref arguments, StudyOptions.Shared);
        if (arguments is not [var program, var folder, .. var rest] || rest.Length % 2 != 0)
        {
            Console.Error.WriteLine("Usage: faults PROGRAM FOLDER [--rounds N] [--each N] [--seed S] [--shared]: " +
                "PROGRAM is the executable aurigraph-sim, FOLDER receives the results.");
            return 2;
        }
        int rounds = Math.Max(1, StudyOptions.Number(rest, "--rounds", 100));
        int each = StudyOptions.Number(rest, "--each", 50);
        var draws = new SeededGenerator((ulong)StudyOptions.Number(rest, "--seed", 1));
        List<Outage> outages = [];
        for (int run = 1; outages.Count < rounds; run++)
        {
            var plan = new MixedFaultPlan(draws.Derive("run", run), Math.Min(each, rounds - outages.Count), shared);
            var live = FaultRun.Execute(program, MixedFaultPlan.Name, plan.Scenario, Path.Combine(folder, $"live-{run}"), "--live");
            if (!Passes(live))
                return 3;
            double startupMs = (double?)live.Summary["health"]!["startupMs"] ?? 0;
            var simulated = FaultRun.Execute(program, MixedFaultPlan.Name, plan.Scenario, Path.Combine(folder, $"simulated-{run}"),
                "--set", $"runtime.startup={startupMs:0}ms");
            if (!Passes(simulated))
                return 3;
            Console.WriteLine($"run {run}: {live.Summary["throughput"]!["final"]} transactions acknowledged, none lost; " +
                $"a process starts in {startupMs:0} ms");
            outages.AddRange(plan.Rounds.Select(r => new Outage(r.Kind, StandstillMs(live, r), StandstillMs(simulated, r),
                Standstills(live, r).Select(s => s.End - r.HealMs).Append(0).Max() / MixedFaultPlan.ElectionTimeoutMs)));
        }
        Console.WriteLine("| fault | rounds | mean standstill, live | simulated | longest recovery, in election timeouts |");
        foreach (IGrouping<string, Outage> kind in outages.GroupBy(o => o.Kind).OrderBy(k => k.Key).Concat(outages.GroupBy(_ => "all")))
        {
            Console.WriteLine($"| {kind.Key} | {kind.Count()} | {kind.Average(o => o.LiveMs):#,0} ms | " +
                $"{kind.Average(o => o.SimulatedMs):#,0} ms | {kind.Max(o => o.RecoveryInTimeouts):0.0} |");
        }
        return outages.TrueForAll(o => o.RecoveryInTimeouts <= RecoveryInTimeoutsMax) ? 0 : 3;
    }

    private static bool Passes(FaultRun run)
    {
        List<string> problems = run.Problems(MixedFaultPlan.Damaged);
        problems.ForEach(problem => Console.WriteLine($"{run.Folder}: {problem}"));
        return problems.Count == 0;
    }

    private static double StandstillMs(FaultRun run, MixedFaultPlan.Round round) => Standstills(run, round).Sum(s => s.End - s.Start);

    /// <summary>The standstills that begin in a round. One begins with the last commit, shortly before its fault.</summary>
    private static IEnumerable<(double Start, double End)> Standstills(FaultRun run, MixedFaultPlan.Round round)
    {
        const double LeadMs = 200;
        return run.Summary["standstills"]!.AsArray().OfType<JsonNode>().Select(s => (Start: (double)s["startMs"]!, (double)s["endMs"]!))
            .Where(s => s.Start + LeadMs >= round.StartMs && s.Start + LeadMs < round.EndMs);
    }

    private sealed record Outage(string Kind, double LiveMs, double SimulatedMs, double RecoveryInTimeouts);
}
