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
        using var folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone + "crypto: { scheme: none }");
        await using RunningNodes nodes = await RunningNodes.StartAsync(folder["alone.yaml"], 1);
        int port = nodes.Addresses.Http(await nodes.LeaderAsync()).Port;
        using var client = new HttpClient();
        CodeBlock[] blocks = [.. CodeBlock.In("docs/reference/api.md")];
        string? id = null;

        // The submission comes first, because a node reports some fields only after it has applied a transaction.
        foreach (CodeBlock block in blocks.Where(b => b.Lines[0].StartsWith("curl ", StringComparison.Ordinal))
            .OrderBy(b => !b.Statements[0].Contains(" -d ", StringComparison.Ordinal)))
        {
            string line = block.Statements[0].Replace("<id>", id, StringComparison.Ordinal);
            Uri address = new UriBuilder(TextSearch.All(line, @"(?<it>http:\S+)").Single()) { Port = port }.Uri;
            IEnumerable<string> shown = blocks.Where(b => b.Start == block.Start + block.Lines.Length + 2)
                .SelectMany(b => WrittenFigures.Paths(JsonNode.Parse(string.Concat(b.Lines))));
            await nodes.UntilAsync(async () =>
            {
                using HttpResponseMessage reply = TextSearch.All(line, "-d '(?<it>.*)'").SingleOrDefault() is { } body
                    ? await client.PostAsync(address, new StringContent(body, Encoding.UTF8, "application/json"))
                    : await client.GetAsync(address);
                JsonNode answer = JsonNode.Parse(await reply.Content.ReadAsStringAsync())!;
                id ??= (string?)answer["id"];
                return reply.IsSuccessStatusCode && !shown.Except(WrittenFigures.Paths(answer)).Any();
            }, $"`{line}` succeeds with the fields shown");
        }
        Assert.NotNull(id);
    }
}
