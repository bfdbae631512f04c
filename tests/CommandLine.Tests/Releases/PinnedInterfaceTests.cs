using System.CommandLine;
using System.Globalization;
using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Tests.Documentation;
using Aurigraph.Experiment;
using Aurigraph.History.Explorer;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Live.Nodes;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>The program offers everything that interface.txt lists. <c>AURIGRAPH_APPROVE=1</c> records the list
/// again.</summary>
public sealed class PinnedInterfaceTests
{
    private const string List = "tests/CommandLine.Tests/Releases/interface.txt";

    [Fact]
    public async Task The_program_offers_what_is_pinned_and_all_of_it_is_pinned()
    {
        RootCommand root = Program.Root();
        root.Add(CommonArguments.Quiet());
        string[] offered =
        [
            .. Symbols(root, "aurigraph-sim"),
            .. typeof(ExitCode).GetFields().Select(f => $"exit code {f.GetValue(null)}: {f.Name}"),
            .. SchemaKeys.All(),
            .. await ResultFields.AllAsync(),
            .. NodeRoutes().Select(route => $"route of node: {route}"),
            .. (await ExplorerRoutesAsync()).Select(route => $"route of serve: {route}"),
            .. NodeMetrics.All.Select(m => $"metric of node: {m.Name} {m.Kind}"),
            .. MetricTable.Names.Select(name => $"metric of run: {name}"),
            .. MetricTable.OfStudy.Select(m => $"metric of study: {m.Path}"),
        ];
        string path = RepositoryFolder.PathOf(List);
        string[] pinned = await File.ReadAllLinesAsync(path);

        // A field that was null or an empty list in the sample may have fields of its own in a later one.
        string[] gone = [.. pinned.Except(offered).Where(entry => !offered.Any(other => WrittenFigures.IsBelow(other, entry)))];
        string[] added = [.. offered.Except(pinned)];
        IEnumerable<string> kept = pinned.Except(gone).Concat(added);
        if (Approval.IsRequested)
            await File.WriteAllTextAsync(path, string.Concat(kept.Order(StringComparer.Ordinal).Select(e => e + "\n")));

        Assert.True(gone.Length == 0 || Approval.IsRequested,
            $"Users rely on these entries of {List}, but the program no longer has them. Put them back, or give the changelog "
            + $"an upgrade step and run this test with AURIGRAPH_APPROVE=1:\n{string.Join('\n', gone)}");
        Assert.True(added.Length == 0 || Approval.IsRequested,
            $"These are not in {List}. To promise them, run this test with AURIGRAPH_APPROVE=1:\n{string.Join('\n', added)}");
    }

    private static IEnumerable<string> Symbols(Command command, string name) =>
    [
        $"command {name}",
        .. command.Arguments.Select((a, i) => string.Create(CultureInfo.InvariantCulture, $"command {name}: argument {i + 1}, {a.Name}")),
        .. command.Options.Where(o => !o.Hidden).SelectMany(o => o.Aliases.Prepend(o.Name)).Select(flag => $"command {name}: {flag}"),
        .. command.Subcommands.SelectMany(c => Symbols(c, $"{name} {c.Name}")),
    ];

    private static List<string> NodeRoutes()
    {
        using var context = new EndpointContext(new NamedNode(), new EndpointSettings());
        return [.. NodeEndpoints.Routes(context).Names];
    }

    private static async Task<IEnumerable<string>> ExplorerRoutesAsync()
    {
        using var folder = new ScenarioFolder();
        await using ExplorerServer server = await ExplorerServer.StartAsync(new ExplorerSettings(folder.Path) { Port = 0 });
        using var client = new HttpClient();
        JsonNode description = JsonNode.Parse(await client.GetStringAsync(new Uri(server.Address, "/openapi.json")))!;
        return description["paths"]!.AsObject().SelectMany(p => p.Value!.AsObject().Select(m => $"{m.Key.ToUpperInvariant()} {p.Key}"));
    }

    /// <summary>Only a name, because no request is sent to the routes.</summary>
    private sealed class NamedNode : INodeView
    {
        public NodeId Id => NodeId.Validator(1);

        public NodeIdentity Identity => throw new NotSupportedException();

        public NodeReading Read() => throw new NotSupportedException();

        public NodeResources ReadResources() => throw new NotSupportedException();

        public Task<SubmissionOutcome> SubmitAsync(byte[] transaction, VirtualTime due, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public TransactionStatus? Find(string id) => throw new NotSupportedException();
    }
}
