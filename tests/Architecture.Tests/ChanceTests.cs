using static Aurigraph.Architecture.Tests.SourceSearch;

namespace Aurigraph.Architecture.Tests;

/// <summary>Forbids the ways of failing by chance that one line of a test shows. tests/README.md says what to write instead.</summary>
public sealed class ChanceTests
{
    [Fact]
    public void Tests_do_not_sleep() =>
        Assert.Empty(Offences("tests", @"Thread\s*\.\s*Sleep\s*\(|Task\s*\.\s*Delay\s*\([^,]*\)\s*($|[;.)])"));

    [Fact]
    public void Tests_assert_no_range_of_real_time() =>
        Assert.Empty(InTests(@"Assert\.InRange\([^,]*(\.Elapsed\.Total|\.ElapsedMilliseconds|Stopwatch\.|MonotonicClock\.)"));

    [Fact]
    public void Tests_do_not_give_up_waiting_after_seconds() =>
        Assert.Empty(InTests(@"(\.WaitAsync|\.Wait|\.WaitOne|\.WaitForExit|new CancellationTokenSource)\(TimeSpan\.From(Seconds|Milli)"));

    [Fact]
    public void Patterns_of_tests_have_no_time_limit() =>
        Assert.Empty(InTests(@"RegexOptions\.\w+, (TimeSpan\.From|[0-9])"));

    [Fact]
    public void Random_numbers_of_tests_have_a_seed() =>
        Assert.Empty(InTests(@"Random\.Shared|new Random\(\)|\bRandom \w+ = new\(\)"));

    [Fact]
    public void Tests_use_no_fixed_port_of_the_loopback_address() =>
        Assert.Empty(InTests(@"IPAddress\.Loopback, [1-9][0-9_]*\)"));

    [Fact]
    public void Only_one_class_changes_what_the_whole_process_of_tests_shares() =>
        Assert.Empty(InTests(
            @"SetEnvironmentVariable\(|SetCurrentDirectory\(|Environment\.CurrentDirectory =|DefaultThreadCurrent\w*Culture =",
            "tests/CommandLine.Tests/Running/CommandCall.cs"));

    /// <summary>Benchmarks are programs that measure real time, not tests.</summary>
    private static IEnumerable<string> InTests(string pattern, params string[] exempt) => Offences("tests", pattern)
        .Where(offence => !exempt.Append("tests/Benchmarks/").Any(place => offence.StartsWith(place, StringComparison.Ordinal)));
}
