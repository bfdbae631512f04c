using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.CommandLine.Tests.Documentation;

[Collection(LiveCollection.Name)]
[Trait("Category", "live")]
public sealed class ShownRequestTests
{
    private const string Scenario = ScenarioFolder.Alone + "crypto: { scheme: none }\n";

    private static readonly CodeBlock[] Blocks = [.. CodeBlock.In("docs/reference/api.md")];

    private static IEnumerable<CodeBlock> Requests => Blocks.Where(b => b.Lines[0].StartsWith("curl ", StringComparison.Ordinal));

    [Fact]
    public async Task A_node_answers_each_shown_request_with_the_shown_fields()
    {
        using var folder = ScenarioFolder.With("alone.yaml", Scenario);
        await using RunningNodes nodes = await RunningNodes.StartAsync(folder["alone.yaml"], 1);
        string? id = null;

        // The submission comes first, because a node reports some fields only after it has applied a transaction.
        foreach (CodeBlock block in Requests.Where(b => !ReadsRecord(b)).OrderBy(b => BodyOf(b.Statements[0]) is null))
        {
            JsonNode answer = await AnswerAsync(nodes, block, block.Statements[0].Replace("<id>", id, StringComparison.Ordinal));
            id ??= (string?)answer["id"];
        }
        Assert.NotNull(id);
    }

    [Fact]
    public async Task A_node_with_records_answers_the_shown_request_for_one()
    {
        using var folder = ScenarioFolder.With("alone.yaml", Scenario + "application: prices");
        await using RunningNodes nodes =
            await HostedApplication.Of(new Prices()).During(() => RunningNodes.StartAsync(folder["alone.yaml"], 1));
        CodeBlock block = Requests.Single(ReadsRecord);

        JsonNode answer = await AnswerAsync(nodes, block, block.Statements[0]);

        Assert.Equal((string?)ReplyShownAfter(block)!["value"], (string?)answer["value"]);
    }

    private static bool ReadsRecord(CodeBlock block) => block.Lines[0].Contains("/records", StringComparison.Ordinal);

    private static string? BodyOf(string command) => TextSearch.All(command, "-d '(?<it>.*)'").SingleOrDefault();

    private static JsonNode? ReplyShownAfter(CodeBlock request) =>
        Blocks.SingleOrDefault(b => b.Start == request.Start + request.Lines.Length + 2) is { } reply
            ? JsonNode.Parse(string.Concat(reply.Lines)) : null;

    /// <summary>Repeats the request of a curl command until it succeeds with the fields that the page shows after its block.</summary>
    private static async Task<JsonNode> AnswerAsync(RunningNodes nodes, CodeBlock block, string command)
    {
        int port = nodes.Addresses.Http(await nodes.LeaderAsync()).Port;
        var address = new UriBuilder(TextSearch.All(command, @"(?<it>http:\S+)").Single()) { Port = port };
        if (TextSearch.All(command, @"--data-urlencode (?<it>\S+)").SingleOrDefault() is { } query)
            address.Query = query;
        string[] shown = ReplyShownAfter(block) is { } shownReply ? [.. WrittenFigures.Paths(shownReply)] : [];
        using var client = new HttpClient();
        JsonNode? answer = null;
        await nodes.UntilAsync(async () =>
        {
            using HttpResponseMessage reply = BodyOf(command) is { } body
                ? await client.PostAsync(address.Uri, new StringContent(body, Encoding.UTF8, "application/json"))
                : await client.GetAsync(address.Uri);
            answer = JsonNode.Parse(await reply.Content.ReadAsStringAsync());
            return reply.IsSuccessStatusCode && !shown.Except(WrittenFigures.Paths(answer)).Any();
        }, $"`{command}` succeeds with the fields shown");
        return answer!;
    }

    /// <summary>Begins with the record that the page reads.</summary>
    private sealed class Prices : IApplication
    {
        public string Name => "prices";

        public int Version => 1;

        public IReadOnlyList<string> Kinds { get; } = ["raise"];

        public int RecordBytesMax => 100;

        public void SetUp(InitialState state) => state.Put("price/gold", "42");

        public void Generate(TransactionDraft draft) => draft.WriteKeys("price/gold");

        public bool Execute(Transaction transaction, AccountValues values)
        {
            values.Put(transaction.WriteKeys[0], "43");
            return true;
        }

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after.Total == before.Total;
    }
}
