using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json;
using Aurigraph.History.Explorer.Questions;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Tests.Explorer.Questions;

public sealed class QuestionEndpointsTests(ExplorerFixture explorer) : IClassFixture<ExplorerFixture>
{
    private static readonly Uri Questions = new("/api/questions", UriKind.Relative);

    [Fact]
    public async Task A_question_gets_its_bound_its_file_and_its_command_before_any_simulation()
    {
        JsonElement question = await AskAsync("one/scenario.yaml", "validators=7,contract=10ms");
        int id = question.GetProperty("id").GetInt32();
        (await explorer.Client.DeleteAsync(new Uri($"/api/questions/{id}", UriKind.Relative))).Dispose();

        Assert.Equal(JsonValueKind.Null, question.GetProperty("answer").ValueKind);
        Assert.InRange(question.GetProperty("boundTps").GetDouble(), 50, 100);
        Assert.Contains("scenario.yaml --what-if validators=7,contract=10ms ", question.GetProperty("command").GetString());
        string file = await explorer.Client.GetStringAsync(new Uri($"/api/questions/{id}/scenario.yaml", UriKind.Relative));
        Assert.Equal(7 + 2 + 1, ScenarioReader.ReadText(file, "what-if.yaml").Experiment!.Deployment.Containers.Count);
    }

    [Theory]
    [InlineData("quickstart", "disk=nvem", null, "did you mean `nvme`?")]
    [InlineData("quickstart", "accounts=many", null, "workload.accounts.count")]
    [InlineData("quickstart", "", "soon", "service level")]
    [InlineData("../one/scenario.yaml", "", null, "no such scenario")]
    public async Task A_question_that_cannot_be_asked_has_its_reason(string scenario, string whatIf, string? serviceLevel, string reason)
    {
        JsonElement question = await AskAsync(scenario, whatIf, serviceLevel);

        Assert.Equal("Failed", question.GetProperty("state").GetString());
        Assert.Contains(reason, question.GetProperty("error").GetString());
    }

    [Theory]
    [InlineData("network=FILE", "files cannot be used here")]
    [InlineData("validators=5,costs=FILE", "files cannot be used here")]
    [InlineData("processor=FILE", "was expected")]
    public async Task A_question_cannot_read_files_of_this_machine(string whatIf, string reason)
    {
        string file = Path.Combine(explorer.Folder, "one", "scenario.yaml");

        JsonElement question = await AskAsync("quickstart", whatIf.Replace("FILE", file, StringComparison.Ordinal));

        Assert.Contains(reason, question.GetProperty("error").GetString());
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{\"seeds\": 0}")]
    [InlineData("{\"fixed\": null}")]
    [InlineData("{\"version\": 2}")]
    public async Task Damaged_terms_of_a_study_are_named_with_a_remedy(string terms)
    {
        await File.WriteAllTextAsync(Path.Combine(explorer.Folder, "two", "terms.json"), terms);

        Assert.Contains("run the study again", (await AskAsync("two/scenario.yaml", "")).GetProperty("error").GetString());
    }

    [Fact]
    public async Task A_question_that_is_too_long_is_refused()
    {
        using HttpResponseMessage answer = await explorer.Client.PostAsJsonAsync(
            Questions, new { scenario = "quickstart", whatIf = new string('x', QuestionEndpoints.TextLengthMax + 1) });

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task A_question_from_another_site_is_refused()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Questions)
        {
            Content = JsonContent.Create(new { scenario = "quickstart" }),
            Headers = { { "Origin", "http://other.example" } },
        };

        using HttpResponseMessage answer = await explorer.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
    }

    private async Task<JsonElement> AskAsync(string scenario, string whatIf, string? serviceLevel = null)
    {
        using HttpResponseMessage answer = await explorer.Client.PostAsJsonAsync(Questions, new { scenario, whatIf, serviceLevel });
        return await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
    }
}
