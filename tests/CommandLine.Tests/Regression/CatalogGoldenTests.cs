using Aurigraph.CommandLine.Tests.Running;

namespace Aurigraph.CommandLine.Tests.Regression;

/// <summary>Catalog scenarios and samples reproduce their golden files to the last event.</summary>
[Trait("Category", "slow")]
[Trait("Suite", "promises")]
public class CatalogGoldenTests
{
    public static TheoryData<string> Recorded()
    {
        var data = new TheoryData<string>();
        foreach (string folder in new[] { "scenarios/catalog", "samples" })
        {
            foreach (string file in Directory.EnumerateFiles(Path.Combine(RepositoryFolder.Root, folder), "*.yaml").Order(StringComparer.Ordinal))
            {
                if (File.Exists(Path.ChangeExtension(file, ".golden.json")))
                    data.Add($"{folder}/{Path.GetFileName(file)}");
            }
        }
        return data;
    }

    [Theory]
    [MemberData(nameof(Recorded))]
    public async Task A_recorded_scenario_gives_the_same_trace(string scenario)
    {
        CommandOutcome outcome = await CommandCall.RunAnywhereAsync("check", Path.Combine(RepositoryFolder.Root, scenario), "--no-history");
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Error);
    }

    [Fact]
    public void Every_sample_and_option_has_a_golden_file() =>
        Assert.Superset(
            new HashSet<string>(["scenarios/catalog/baseline.yaml", "scenarios/catalog/option-a.yaml", "scenarios/catalog/option-b.yaml",
                "scenarios/catalog/option-b-one-host.yaml", "scenarios/catalog/option-c.yaml",
            .. Directory.EnumerateFiles(Path.Combine(RepositoryFolder.Root, "samples"), "*.yaml").Select(f => $"samples/{Path.GetFileName(f)}")],
                StringComparer.Ordinal),
                new HashSet<string>(Recorded().Cast<object[]>().Select(r => (string)r[0]), StringComparer.Ordinal));
}
