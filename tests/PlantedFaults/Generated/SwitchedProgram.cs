using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Trials;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>The whole program, compiled once with every generated mutant of some projects behind a switch. Thread-safe.</summary>
internal sealed class SwitchedProgram
{
    private readonly List<GeneratedMutant> _mutants = [];
    private readonly Func<ulong, bool[], bool[], long, (string?, long)> _run;

    /// <summary>Compiles and loads the program.</summary>
    /// <param name="projects">The folders of the projects that get mutants.</param>
    public SwitchedProgram(params IEnumerable<string> projects)
    {
        var images = projects.Select(folder => new MutableProject(folder)).ToDictionary(
            project => project.AssemblyName,
            project => project.Compile(model => new MutantWriter(model, _mutants).Visit(model.SyntaxTree.GetRoot())!),
            StringComparer.Ordinal);
        _run = new MutantContext(images).Entry<Func<ulong, bool[], bool[], long, (string?, long)>>(typeof(SwitchedTrial));
    }

    /// <summary>All mutants, by number.</summary>
    public IReadOnlyList<GeneratedMutant> Mutants => _mutants;

    /// <summary>Runs a seed of <c>fuzz</c>.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="mutants">The mutants that are on.</param>
    /// <param name="stepsMax">After so many questions to switches the run counts as endless.</param>
    public SwitchedRun Run(ulong seed, IEnumerable<GeneratedMutant> mutants, long stepsMax)
    {
        (bool[] on, bool[] reached) = (new bool[_mutants.Count], new bool[_mutants.Count]);
        foreach (GeneratedMutant mutant in mutants)
            on[mutant.Number] = true;
        (string? violation, long steps) = _run(seed, on, reached, stepsMax);
        return new SwitchedRun(violation, reached, steps);
    }
}

/// <summary>The run of one seed.</summary>
/// <param name="Violation">What went wrong first; null if nothing did.</param>
/// <param name="Reached">By the number of a mutant: whether the run asked its switch.</param>
/// <param name="Steps">How often the run asked a switch.</param>
internal sealed record SwitchedRun(string? Violation, bool[] Reached, long Steps);
