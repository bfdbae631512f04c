using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class QuestionControlTests
{
    private static readonly ScenarioReading Reading =
        ScenarioReader.ReadClosed("quickstart", ["deployment.containers[0].count=5", "crypto.scheme=ml-dsa-65"]);

    private static readonly LoadedScenario Scenario = new("quickstart", [], Reading.Experiment!, Reading);

    [Fact]
    public void Every_choice_is_a_valid_question()
    {
        IEnumerable<Question> questions = QuestionControl.Of(Scenario)
            .SelectMany(control => control.Choices, (control, choice) => new Question($"{control.Word}={choice}"));

        Assert.All(questions, question => Assert.True(question.Error is null && question.Of(Scenario, out _) is not null, question.Text));
    }

    [Theory]
    [InlineData("store", "rocksdb")]
    [InlineData("signatures", "ml-dsa-65")]
    [InlineData("validators", "5")]
    [InlineData("regions", "1")]
    public void A_control_says_what_the_scenario_has(string word, string present) =>
        Assert.Equal(present, QuestionControl.Of(Scenario).Single(control => control.Word == word).Present);
}
