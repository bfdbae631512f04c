using System.Text.Json.Nodes;
using Aurigraph.History.Explorer.Results;

namespace Aurigraph.History.Tests.Explorer.Results;

public sealed class StudyFindingTests
{
    private const string Scenarios = """
        "verdict": { "sentence": "The headline." },
        "scenarios": [
          { "scenario": "a", "kneeTps": { "mid": 900 }, "highestSustainedTps": 900, "plannedTps": 500, "claims": [] },
          { "scenario": "b", "kneeTps": { "mid": 70 }, "highestSustainedTps": 70, "plannedTps": 800, "claims": [{}],
            "finality": { "at70": { "p95": 40 } } }]
        """;

    [Fact]
    public void The_figures_are_those_of_the_scenario_with_the_most_claims() =>
        Assert.Equal(new StudyFinding("The headline.", "b", 800, 70, 40), Read(Scenarios));

    [Fact]
    public void A_recommended_scenario_comes_first() =>
        Assert.Equal(900, Read(Scenarios + """, "recommendation": { "scenario": "a" }""")?.SustainedTps);

    [Fact]
    public void A_study_that_finished_no_scenario_has_no_finding() => Assert.Null(Read("\"scenarios\": []"));

    private static StudyFinding? Read(string fields) => StudyFinding.Of(JsonNode.Parse($"{{{fields}}}")!.AsObject());
}
