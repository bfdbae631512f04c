namespace Aurigraph.Scenarios.Tests;

public sealed class ScenarioValuesTests
{
    [Fact]
    public void Each_value_is_an_override_that_changes_nothing()
    {
        string resolved = ScenarioReader.Read("quickstart", []).ResolvedYaml;
        OrderedDictionary<string, string> values = ScenarioValues.Of(resolved);

        ScenarioReading again = ScenarioReader.ReadText(resolved, "resolved.yaml", [.. values.Select(v => $"{v.Key}={v.Value}")]);

        Assert.Equal("4", values["deployment.containers[0].count"]);
        Assert.Empty(again.Errors);
        Assert.Equal(resolved, again.ResolvedYaml);
    }
}
