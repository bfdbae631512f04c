using System.Reflection;
using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Tests;

public sealed class WallClockTests
{
    [Fact]
    public void No_pattern_that_reads_a_file_has_a_time_limit() => Assert.Empty(typeof(ScenarioReader).Assembly.GetTypes()
        .SelectMany(type => type.GetMethods(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
        .Where(method => method.GetCustomAttribute<GeneratedRegexAttribute>() is { MatchTimeoutMilliseconds: not Timeout.Infinite })
        .Select(method => $"{method.DeclaringType}.{method.Name}").ToList());
}
