using Aurigraph.Fuzzing;
using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>Plants a fault, runs trials until it is found, and compares the finding with the table.</summary>
internal static class FaultHunt
{
    private static readonly Lazy<MutantCompiler> AllProjects =
        new(() => new MutantCompiler(
            "engine/Protocol/Consensus", "engine/Protocol/Node", "engine/Protocol/Ordering", "engine/Worlds/Simulation",
            "engine/Worlds/Storage", "engine/Foundation/Applications"));

    /// <summary>All mutants, in the order of the table.</summary>
    public static IReadOnlyList<Mutant> All { get; } =
        [.. CoreMutants.All, .. CoreMutants.OfDiskGenerations, .. NodeMutants.All, .. RepeatMutants.All, .. FuzzMutants.All];

    /// <summary>Runs trials on a project with a planted fault. Returns null when they find nothing.</summary>
    /// <param name="compiler">Compiles the project.</param>
    /// <param name="mutant">The fault.</param>
    /// <param name="trial">The trial.</param>
    /// <param name="seeds">The number of seeds to try, from 1 on.</param>
    /// <param name="known">An earlier finding, whose seed is tried first; null for none.</param>
    public static Finding? Find(MutantCompiler compiler, Mutant mutant, Type trial, ulong seeds, Row? known = null)
    {
        var world = new MutantContext(compiler.Compile(mutant));
        Func<ulong, string?> run = world.Trial<ulong>(trial);
        return known?.Seed is { } seed && Finding.With(seed, run) is { } again && again.Property == known.Property ? again
            : Finding.Within(seeds, run);
    }

    /// <summary>Plants a fault in the whole program. The result runs the text of a scenario, like <see cref="FuzzTrial.Run"/>.</summary>
    public static Func<string, string?> Planted(Mutant mutant) =>
        new MutantContext(AllProjects.Value.Compile(mutant)).Trial<string>(typeof(FuzzTrial));

    /// <summary>Runs the seeds of the command <c>fuzz</c> from 1 on, and returns the findings as they come.</summary>
    public static IEnumerable<Finding> Fuzz(Func<string, string?> planted, int seeds) => Enumerable.Range(1, seeds)
        .Select(seed => Finding.With((ulong)seed, drawn => planted(RandomScenario.Read(drawn).OwnYaml))).OfType<Finding>();

    /// <summary>Checks that the property in the table finds the fault, with the recorded seed or another one within the limit.</summary>
    public static void AssertFound(MutantCompiler compiler, Mutant mutant, Type trial, ulong seeds, ITestOutputHelper output)
    {
        Row? row = FindingTable.Row(mutant);
        Finding? found = Find(compiler, mutant, trial, seeds, Approval.IsRequested ? null : row);
        Assert.True(found is not null, $"\"{mutant.Name}\" was not found within {seeds} seeds.");
        output.WriteLine($"{mutant.Name}: seed {found.Seed}: {found.Text}");
        if (Approval.IsRequested)
            FindingTable.Approve(mutant, known => new Row(found.Property, found.Seed, known?.Fuzz ?? ""));
        else
            Assert.True(row?.Property == found.Property,
                $"\"{mutant.Name}\" was found by {found.Property} with seed {found.Seed}, but tests/PlantedFaults/README.md says {row}. " +
                "If this change is intended, run the tests with AURIGRAPH_APPROVE=1.");
    }
}
