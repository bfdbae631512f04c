using System.Collections.Concurrent;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>Finds out which mutants some seeds find. Each seed first runs without mutants, which shows the switches that it reaches.
/// Then it runs with whole groups of those mutants at once, and a group that fails is halved until single mutants remain.</summary>
/// <remarks>A mutant counts as found only if a seed fails with that mutant alone. One mutant of a group may hide another, so the score
/// can be too low, but not too high.</remarks>
/// <param name="run">Runs a seed with some mutants, and with a limit of steps.</param>
/// <param name="switches">The number of all mutants.</param>
internal sealed class MutantSearch(Func<ulong, IEnumerable<GeneratedMutant>, long, SwitchedRun> run, int switches)
{
    // Each seed divides the mutants anew, so that one which hides another does not do so in all seeds.
    private const int Groups = 3;
    private const int GroupMin = 8;

    // A mutant may cause much useless work and still end, so the limit is far above the steps without it.
    private const long StepsFactor = 50;
    private const long StepsSpare = 100_000_000;

    private readonly int[] _reachedBy = new int[switches];
    private readonly ConcurrentDictionary<GeneratedMutant, Finding> _found = new();

    /// <summary>By the number of a mutant: how many seeds have reached its switch.</summary>
    public IReadOnlyList<int> ReachedBy => _reachedBy;

    /// <summary>The mutants that were found.</summary>
    public IReadOnlyDictionary<GeneratedMutant, Finding> Found => _found;

    /// <summary>Tries the seeds from 1 on, on all cores.</summary>
    /// <exception cref="AggregateException">A seed fails without a mutant.</exception>
    public void Run(IReadOnlyList<GeneratedMutant> sample, int seeds)
    {
        IEnumerable<ulong> inOrder = Enumerable.Range(1, seeds).Select(seed => (ulong)seed);
        Parallel.ForEach(Partitioner.Create(inOrder, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, seed => Try(seed, sample));
    }

    private void Try(ulong seed, IReadOnlyList<GeneratedMutant> sample)
    {
        SwitchedRun plain = run(seed, [], long.MaxValue);
        if (plain.Violation is not null)
            throw new InvalidOperationException($"Seed {seed} fails without a mutant: {plain.Violation}");
        for (int number = 0; number < switches; number++)
            Interlocked.Add(ref _reachedBy[number], plain.Reached[number] ? 1 : 0);
        GeneratedMutant[] open =
            [.. sample.Where(m => plain.Reached[m.Number] && !_found.ContainsKey(m)).OrderBy(m => m.RankIn(-(int)seed))];
        foreach (GeneratedMutant[] group in open.Chunk(Math.Max(GroupMin, (open.Length / Groups) + 1)))
            Search(seed, group, StepsSpare + (StepsFactor * plain.Steps));
    }

    private void Search(ulong seed, GeneratedMutant[] group, long stepsMax)
    {
        GeneratedMutant[] open = [.. group.Where(mutant => !_found.ContainsKey(mutant))];
        if (open.Length == 0 || Finding.With(seed, _ => run(seed, open, stepsMax).Violation) is not { } finding)
            return;
        if (open is [var single])
        {
            _found.TryAdd(single, finding);
            return;
        }
        Search(seed, open[..(open.Length / 2)], stepsMax);
        Search(seed, open[(open.Length / 2)..], stepsMax);
    }
}
