using Aurigraph.PlantedFaults.Tests.Generated;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>Measures how many mutants <c>fuzz</c> finds that nobody has chosen. mutants.md describes the method.</summary>
[Trait("Category", "slow")]
public sealed class MutationStudy(ITestOutputHelper output)
{
    private static readonly int Size = Setting("AURIGRAPH_MUTANTS", 0);
    private static readonly int Sample = Setting("AURIGRAPH_MUTANT_SAMPLE", 1);
    private static readonly int Seeds = Setting("AURIGRAPH_MUTANT_SEEDS", 500);

    private static readonly string[] Projects = Environment.GetEnvironmentVariable("AURIGRAPH_MUTANT_PROJECT") is { Length: > 0 } folder
        ? [folder] : ["engine/Protocol/Node", "engine/Worlds/Storage"];

    public static string? Obstacle => Size > 0 ? null : "This takes five minutes. Set AURIGRAPH_MUTANTS=100 to try so many mutants.";

    [Requires(typeof(MutationStudy))]
    public void Seeds_that_pass_without_mutants_find_some_of_a_sample()
    {
        var program = new SwitchedProgram(Projects);
        GeneratedMutant[] sample = [.. program.Mutants.OrderBy(mutant => mutant.RankIn(Sample)).Take(Size)];
        var search = new MutantSearch(program.Run, program.Mutants.Count);

        search.Run(sample, Seeds);

        string folder = Directory.CreateDirectory(RepositoryFolder.PathOf("results/mutants")).FullName;
        File.WriteAllLines(Path.Combine(folder, "marks.tsv"), Table(program.Mutants, search));
        File.WriteAllLines(Path.Combine(folder, $"sample-{Sample}.tsv"), Table(sample, search));
        output.WriteLine($"{Seeds} seeds reach {search.ReachedBy.Count(seeds => seeds > 0)} of {program.Mutants.Count} marks, and find "
            + $"{search.Found.Count} of {sample.Length} mutants. The tables are in {folder}.");
        Assert.NotEmpty(search.Found);
    }

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text) : otherwise;

    private static IEnumerable<string> Table(IEnumerable<GeneratedMutant> mutants, MutantSearch search) => mutants
        .OrderBy(mutant => mutant.Number)
        .Select(m => (Mutant: m, Finding: search.Found.GetValueOrDefault(m)))
        .Select(row => string.Join('\t', $"{row.Mutant.File}:{row.Mutant.Line}", row.Mutant.Change, row.Mutant.Code,
            search.ReachedBy[row.Mutant.Number], row.Finding?.Seed, row.Finding?.Property))
        .Prepend("place\tchange\tcode\tseeds that reach it\tfound with seed\tfound by");
}
