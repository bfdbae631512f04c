using System.Reflection;
using Microsoft.Extensions.FileSystemGlobbing;
using Xunit.Sdk;

namespace Aurigraph.Sim.Testing;

/// <summary>Gives a theory one <see cref="Scenario"/> for each file and seed.</summary>
/// <param name="pattern">Files relative to the test project. <c>*</c> matches a part of a name, and <c>**</c> any folders.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class ScenarioAttribute(string pattern) : DataAttribute
{
    /// <summary>The pattern of the files.</summary>
    public string Pattern { get; } = pattern;

    /// <summary>Seeds to run each file with; empty for the seed in the file.</summary>
    public ulong[] Seeds { get; set; } = [];

    /// <summary>Overrides <c>path=value</c>, as for <c>--set</c>.</summary>
    public string[] Set { get; set; } = [];

    /// <summary>Returns the scenarios, sorted by file.</summary>
    /// <exception cref="FileNotFoundException">No file matches, so the test would check nothing.</exception>
    public override IEnumerable<object[]> GetData(MethodInfo testMethod)
    {
        string folder = Scenario.ProjectFolder;
        Scenario[] found =
        [
            .. new Matcher(StringComparison.Ordinal).AddInclude(Pattern).GetResultsInFullPath(folder)
                .Select(f => Path.GetRelativePath(folder, f).Replace('\\', '/')).Order(StringComparer.Ordinal)
                .Select(f => new Scenario(f).With(Set)),
        ];
        if (found.Length == 0)
            throw new FileNotFoundException($"No file in {folder} matches `{Pattern}`; write the pattern relative to that folder.");
        return found.SelectMany(s => Seeds.Select(seed => s.With($"seed={seed}")).DefaultIfEmpty(s)).Select(s => new object[] { s });
    }
}
