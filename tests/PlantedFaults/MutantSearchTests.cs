using Aurigraph.PlantedFaults.Tests.Generated;

namespace Aurigraph.PlantedFaults.Tests;

public sealed class MutantSearchTests
{
    private static readonly GeneratedMutant[] Mutants = [.. Enumerable.Range(0, 100).Select(n => new GeneratedMutant(n, "", 1, "", "", n))];

    [Fact]
    public void Only_mutants_that_fail_alone_are_found()
    {
        MutantSearch search =
            Searched((seed, on) => on.Contains(7) || (seed == 3 && on.Contains(90)) || (on.Contains(1) && on.Contains(2)));

        Assert.Equal([7, 90], search.Found.Keys.Select(mutant => mutant.Number).Order());
        Assert.Equal(3UL, search.Found[Mutants[90]].Seed);
    }

    [Fact]
    public void A_mutant_runs_only_on_the_seeds_that_reach_it()
    {
        MutantSearch search = Searched((seed, on) => seed != 4 && on.Contains(99));

        Assert.Empty(search.Found);
        Assert.Equal((5, 1), (search.ReachedBy[0], search.ReachedBy[99]));
    }

    [Fact]
    public void A_seed_that_fails_without_a_mutant_ends_the_study() => Assert.Contains(
        "Seed 2 fails without a mutant", Assert.Throws<AggregateException>(() => Searched((seed, _) => seed == 2)).Message);

    /// <summary>Runs five seeds. Only seed 4 reaches the last mutant.</summary>
    private static MutantSearch Searched(Func<ulong, int[], bool> fails)
    {
        var search = new MutantSearch((seed, on, _) => new SwitchedRun(
            fails(seed, [.. on.Select(mutant => mutant.Number)]) ? "ledger: wrong" : null,
            [.. Mutants.Select(mutant => mutant.Number < 99 || seed == 4)], Steps: 1), Mutants.Length);
        search.Run(Mutants, seeds: 5);
        return search;
    }
}
