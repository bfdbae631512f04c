using Aurigraph.Fuzzing;
using Aurigraph.Scenarios;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Runs drawn scenarios on real processes and in the simulation, and compares what became of the nodes. Windows and backlogs have
/// full size, and nothing is slowed down: a scale model would shrink the backlogs that it is about.</summary>
internal static class DrawnStudy
{
    /// <summary>Runs the study and prints a line for each seed.</summary>
    /// <param name="arguments">The program, a folder for its results, and the options <c>--first N</c> (the first seed, default 1),
    /// <c>--seeds N</c> (default 30) and <c>--jobs N</c> (scenarios at a time, default 1).</param>
    /// <returns>The exit code: 0 if every scenario survived in both worlds, otherwise 3.</returns>
    public static int Run(string[] arguments)
    {
        if (arguments is not [var program, var folder, .. var rest] || rest.Length % 2 != 0)
        {
            Console.Error.WriteLine("Usage: drawn PROGRAM FOLDER [--first N] [--seeds N] [--jobs N]: " +
                "PROGRAM is the executable aurigraph-sim, FOLDER receives the scenarios and their results.");
            return 2;
        }
        int first = Math.Max(0, StudyOptions.Number(rest, "--first", 1));
        int seeds = Math.Max(1, StudyOptions.Number(rest, "--seeds", 30));
        var options = new ParallelOptions { MaxDegreeOfParallelism = Math.Max(1, StudyOptions.Number(rest, "--jobs", 1)) };
        int survived = 0;
        Parallel.For(first, first + seeds, options, seed =>
        {
            if (Survives((ulong)seed, program, folder))
                Interlocked.Increment(ref survived);
        });
        Console.WriteLine($"{survived} of {seeds} scenarios survived in both worlds.");
        return survived == seeds ? 0 : 3;
    }

    private static bool Survives(ulong seed, string program, string folder)
    {
        ScenarioReading scenario = RandomScenario.ReadLive(seed);
        if (!scenario.IsValid)
            throw new InvalidOperationException($"The scenario of seed {seed} is invalid: {scenario.Errors[0]}");
        string name = scenario.Experiment.Name;
        var live = Fate.Of(FaultRun.Execute(program, name, scenario.OwnYaml, Path.Combine(folder, "live"), "--live"), scenario.Experiment);
        var simulated = Fate.Of(FaultRun.Execute(program, name, scenario.OwnYaml, Path.Combine(folder, "simulated")), scenario.Experiment);
        string verdict = (live.IsGood, simulated.IsGood) switch
        {
            (true, true) => "survives",
            (false, false) => "FAILS in both worlds",
            _ => "THE WORLDS DIFFER",
        };
        Console.WriteLine($"seed {seed}: {verdict}\n  live       {live}\n  simulated  {simulated}");
        return live.IsGood && simulated.IsGood;
    }
}
