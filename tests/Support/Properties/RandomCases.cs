using System.Collections.Concurrent;
using CsCheck;
using Xunit.Sdk;

namespace Aurigraph.Tests.Support;

/// <summary>A range of numbered cases of a property. A number always gives the same case, whichever thread runs it, so failures can be
/// replayed and long searches split into ranges. CsCheck's own runner cannot do this, because its seed fixes only the first case.</summary>
/// <param name="First">The number of the first case.</param>
/// <param name="Count">The number of cases.</param>
/// <param name="Threads">How many cases may run at the same time.</param>
internal sealed record RandomCases(long First, long Count, int Threads)
{
    /// <summary>A seed in CsCheck's notation, whose case replaces the first one; null for none.</summary>
    public string? FirstSeed { get; init; }

    private long End => First + Count;

    /// <summary>The cases from 1 on, unless the environment selects others. tests/README.md lists the variables.</summary>
    /// <exception cref="FormatException">A variable is not a positive number.</exception>
    public static RandomCases Selected(long? count, int? threads)
    {
        long cases = Setting("AURIGRAPH_CASES") ?? (count ?? Check.Iter) * (Setting("AURIGRAPH_CASES_FACTOR") ?? 1);
        return new RandomCases(Setting("AURIGRAPH_FIRST_CASE") ?? 1, cases, threads ?? Check.Threads) { FirstSeed = Check.Seed };
    }

    /// <summary>Runs the cases. Fails with the smallest case that throws, and says how to replay it.</summary>
    public void Run<T>(Gen<T> generator, Action<T> assert, Func<T, string>? print = null)
    {
        if (FirstFailure(generator, assert) is not { } first)
            return;
        (long number, Exception cause) = Shrink(generator, assert, first);
        string replay = SeedOf(number) is { } seed ? $"CsCheck_Seed={seed}" : $"AURIGRAPH_FIRST_CASE={number}";
        T input = Generate(generator, number, out _);
        string shown = print is null ? Check.Print(input) : print(input);
        throw new XunitException($"{replay} AURIGRAPH_CASES=1 replays this failing case:\n{shown}", cause);
    }

    private Failure? FirstFailure<T>(Gen<T> generator, Action<T> assert)
    {
        var failures = new ConcurrentBag<Failure>();
        Parallel.For(First, End, new ParallelOptions { MaxDegreeOfParallelism = Threads }, (number, loop) =>
        {
            if (Record.Exception(() => assert(Generate(generator, number, out _))) is not { } cause)
                return;
            failures.Add(new Failure(number, cause));
            loop.Break(); // Lower numbers still run, so the first failure does not depend on the threads.
        });
        return failures.MinBy(f => f.Number);
    }

    /// <summary>Of the remaining cases, tries only those that are smaller than the smallest failure so far.</summary>
    private Failure Shrink<T>(Gen<T> generator, Action<T> assert, Failure failure)
    {
        Generate(generator, failure.Number, out Size smallest);
        for (long number = failure.Number + 1; number < End; number++)
        {
            T input = Generate(generator, number, out Size size);
            if (Size.IsLessThan(size, smallest) && Record.Exception(() => assert(input)) is { } cause)
                (failure, smallest) = (new Failure(number, cause), size);
        }
        return failure;
    }

    private T Generate<T>(Gen<T> generator, long number, out Size size) =>
        generator.Generate(SeedOf(number) is { } seed ? PCG.Parse(seed) : new PCG(1, (ulong)number), null, out size);

    private string? SeedOf(long number) => number == First ? FirstSeed : null;

    private static long? Setting(string name)
    {
        string? text = Environment.GetEnvironmentVariable(name);
        if (string.IsNullOrEmpty(text))
            return null;
        return long.TryParse(text, out long value) && value > 0 ? value
            : throw new FormatException($"{name} is '{text}'. Set it to a whole number above 0, or unset it.");
    }

    private sealed record Failure(long Number, Exception Cause);
}
