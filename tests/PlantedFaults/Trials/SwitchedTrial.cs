using System.Runtime.Loader;
using Aurigraph.Fuzzing;
using Aurigraph.PlantedFaults.Tests.Generated;
using Aurigraph.Scenarios;

namespace Aurigraph.PlantedFaults.Tests.Trials;

/// <summary>A seed of the command <c>fuzz</c>, with some generated mutants switched on.</summary>
internal static class SwitchedTrial
{
    // A search runs the same seed many times in a row.
    [ThreadStatic]
    private static (ulong Seed, ScenarioReading Scenario)? _last;

    /// <summary>Runs a seed on this thread. <see cref="Switches"/> describes the other parameters.</summary>
    /// <returns>What went wrong first, or null; and how often a switch was asked.</returns>
    public static (string?, long) Run(ulong seed, bool[] on, bool[] reached, long stepsMax)
    {
        // Akka finds the scheduler, dispatcher and mailbox by name.
        using AssemblyLoadContext.ContextualReflectionScope scope =
            AssemblyLoadContext.EnterContextualReflection(typeof(Switches).Assembly);
        if (_last?.Seed != seed)
            _last = (seed, RandomScenario.Read(seed));
        ScenarioReading scenario = _last!.Value.Scenario;
        var switches = new Switches(on, reached, stepsMax);
        SeedRun run = switches.Around(() => SeedRun.Execute(seed, scenario, CancellationToken.None));
        return (switches.IsEndless ? "endless: the run does not end" : run.Finding?.Message, switches.Steps);
    }
}
