using System.Collections.Concurrent;
using CsCheck;
using Xunit.Sdk;

namespace Aurigraph.Architecture.Tests;

public sealed class RandomCasesTests
{
    private static readonly Gen<long> Numbers = Gen.Long[0, 1_000_000_000_000];

    [Fact]
    public void All_cases_are_the_same_on_any_number_of_threads() =>
        Assert.Equal(Inputs(new RandomCases(1, 500, Threads: 1)), Inputs(new RandomCases(1, 500, Threads: 4)));

    [Fact]
    public void Each_number_gives_another_case() =>
        Assert.Equal(1_000, Inputs(new RandomCases(1, 500, 2)).Union(Inputs(new RandomCases(501, 500, 2))).Count());

    [Fact]
    public void A_failure_shows_the_smallest_failing_case_and_the_number_that_replays_it()
    {
        var cases = new RandomCases(1, 500, 4);
        long smallestOdd = Inputs(cases).First(long.IsOddInteger);

        XunitException failure = Assert.Throws<XunitException>(() => cases.Run(Numbers, input => Assert.Equal(0, input % 2)));

        int number = Enumerable.Range(1, 500).Single(n => Inputs(new RandomCases(n, 1, 1))[0] == smallestOdd);
        Assert.Equal($"AURIGRAPH_FIRST_CASE={number} AURIGRAPH_CASES=1 replays this failing case:\n{smallestOdd}", failure.Message);
        Assert.IsType<EqualException>(failure.InnerException);
    }

    [Fact]
    public void A_seed_of_CsCheck_replaces_the_first_case() => Assert.Equal(
        Inputs(new RandomCases(77, 1, 1)), Inputs(new RandomCases(1, 1, 1) { FirstSeed = new PCG(1, 77).ToString() }));

    [Fact]
    public void A_predicate_that_is_false_fails() => Assert.Throws<XunitException>(() => Numbers.Sample(long.IsNegative));

    [Fact]
    public async Task A_task_that_fails_after_its_start_fails_the_property() => await Assert.ThrowsAsync<XunitException>(() =>
        Gen.Select(Numbers, Numbers).SampleAsync(async (first, second) =>
        {
            await Task.Yield();
            Assert.Equal(first, second);
        }));

    private static long[] Inputs(RandomCases cases)
    {
        var inputs = new ConcurrentBag<long>();
        cases.Run(Numbers, inputs.Add);
        return [.. inputs.Order()];
    }
}
