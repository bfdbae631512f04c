using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Documentation;

[Collection(LiveCollection.Name)]
[Trait("Category", "live")]
public sealed class ShownRequestTests
{
    [Fact]
    public async Task A_node_answers_each_shown_request_with_the_shown_fields()
    {
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);
        await using RunningNodes nodes = await RunningNodes.StartAsync(folder["alone.yaml"], 1);
        int port = nodes.Addresses.Http(await nodes.LeaderAsync()).Port;
        using var client = new HttpClient();
        CodeBlock[] blocks = [.. CodeBlock.In("docs/endpoints.md")];
        string? id = null;
        foreach (CodeBlock block in blocks.Where(b => b.Lines[0].StartsWith("curl ", StringComparison.Ordinal)))
        {
            string line = block.Statements[0].Replace("<id>", id, StringComparison.Ordinal);
            Uri address = new UriBuilder(TextSearch.All(line, @"(?<it>http:\S+)").Single()) { Port = port }.Uri;
            using HttpResponseMessage reply = TextSearch.All(line, "-d '(?<it>.*)'").SingleOrDefault() is { } body
                ? await client.PostAsync(address, new StringContent(body, Encoding.UTF8, "application/json"))
                : await client.GetAsync(address);
            string text = await reply.Content.ReadAsStringAsync();
            Assert.True(reply.IsSuccessStatusCode, $"{line}: {text}");
            JsonNode answer = JsonNode.Parse(text)!;
            id ??= (string?)answer["id"];
            if (blocks.FirstOrDefault(b => b.Start == block.Start + block.Lines.Length + 2) is { } shown)
                Assert.Empty(WrittenFigures.Paths(JsonNode.Parse(string.Concat(shown.Lines))).Except(WrittenFigures.Paths(answer)));
        }
        Assert.NotNull(id);
    }
}
