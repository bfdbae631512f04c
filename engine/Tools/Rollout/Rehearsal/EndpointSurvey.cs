using System.Diagnostics;
using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Tests the HTTP endpoints of a running network: queries every node, including its metrics, submits one transfer, and deploys
/// one contract. A network that is held at a version without contracts must refuse that.</summary>
public sealed class EndpointSurvey(ExperimentDefinition experiment)
{
    private const string Ready = "/q/health/ready";
    private const string Metrics = "/q/metrics";
    private const string Info = "/api/v11/info";
    private const string Transactions = "/api/v11/transactions";
    private const string Contracts = "/api/v11/contracts";

    // Driver number of the transfer. Load drivers have lower numbers, so their transfers differ.
    private const uint Driver = (1 << 24) - 1;
    private static readonly string[] Paths = ["/q/health/live", Info, "/api/v11/stats", "/api/v11/consensus/status",
        "/api/v11/consensus/nodes", "/api/v11/state/hash"];
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly List<EndpointAnswer> _answers = [];
    private HashSet<string>? _given;

    /// <summary>The answers of the nodes.</summary>
    public IReadOnlyList<EndpointAnswer> Answers => _answers;

    /// <summary>Names of the metrics that every node provides.</summary>
    public IReadOnlyList<string> Given => [.. MetricNames.All.Select(m => m.Name).Where(n => _given?.Contains(n) == true)];

    /// <summary>The first bytes of every WebAssembly module. The ledger only stores them.</summary>
    private static ReadOnlySpan<byte> Code => "\0asm\u0001\0\0\0"u8;

    private NodeId Admitting => experiment.Deployment.Nodes(experiment.Workload.SubmitTo).First();

    /// <summary>Queries all nodes and submits the transactions.</summary>
    public async Task AskAsync(AddressBook addresses, CancellationToken cancellation)
    {
        using NetworkSecurity? security = ClientTls.IsUsed(experiment) ? NetworkSecurity.Of(experiment.Live) : null;
        using var clients = new NodeClients(addresses, experiment.Live, security);
        foreach (NodeId node in addresses.All.Keys)
        {
            (int status, _) = await UntilAsync(() => GetAsync(clients, node, Ready, cancellation), a => a.Status == 200,
                cancellation);
            _answers.Add(new EndpointAnswer(node.ToString(), Ready, status));
        }
        await TransactAsync(clients, addresses, cancellation);
        foreach (NodeId node in addresses.All.Keys)
        {
            foreach (string path in Paths)
                _answers.Add(new EndpointAnswer(node.ToString(), path,
                    (await GetAsync(clients, node, path, cancellation)).Status));
            await MetricsAsync(clients, node, cancellation);
        }
    }

    /// <summary>Names of the metrics whose series are all in a text in Prometheus format.</summary>
    internal static IEnumerable<string> NamesIn(string text)
    {
        HashSet<string> series = [.. text.Split('\n').Where(l => l.Length > 0 && l[0] != '#').Select(l => l[..l.IndexOfAny(['{', ' '])])];
        return MetricNames.All.Where(m => m.Series.All(series.Contains)).Select(m => m.Name);
    }

    private async Task MetricsAsync(NodeClients clients, NodeId node, CancellationToken cancellation)
    {
        (int status, string text) = await GetAsync(clients, node, Metrics, cancellation);
        _answers.Add(new EndpointAnswer(node.ToString(), Metrics, status));
        HashSet<string> names = [.. NamesIn(status == 200 ? text : "")];
        if (_given is null)
            _given = names;
        else
            _given.IntersectWith(names);
    }

    private async Task TransactAsync(NodeClients clients, AddressBook addresses, CancellationToken cancellation)
    {
        using var keys = AccountKeys.Of(experiment);
        var source = new TransferSource(experiment, keys, Driver);
        await SubmitAsync(clients, source.Next(1), "transfer", cancellation);
        int size = (int)experiment.Workload.TransactionSize.Bytes;
        byte[] code = Code[..Math.Min(Code.Length, ContractDeployment.Room(size))].ToArray();
        if (code.Length == 0)
            return; // Transactions of this size have no room for code.
        byte[] deployment = new byte[source.Size];
        var head = Transfer.Read(source.Next(1));
        ContractDeployment.Write(deployment.AsSpan(0, size), head.From, head.Nonce, code);
        keys?.Sign(head.From, deployment);
        await SubmitAsync(clients, deployment, "deployment of a contract", cancellation);
        string path = $"{Contracts}/{ContractStore.HashOf(code)}";
        foreach (NodeId node in addresses.All.Keys.Where(n => n.Role != NodeRole.Slim))
        {
            (int status, string reply) = await UntilAsync(() => GetAsync(clients, node, path, cancellation), a => a.Status == 200,
                cancellation);
            bool isOther = status == 200 && (string?)JsonNode.Parse(reply)!["data"] != Convert.ToBase64String(code);
            _answers.Add(new EndpointAnswer(node.ToString(), path, status, Wrong: isOther ? "other code was deployed" : null));
            if (status != 200)
                return; // Each further node would take the whole timeout.
        }
    }

    private async Task SubmitAsync(
        NodeClients clients, byte[] transaction, string what, CancellationToken cancellation)
    {
        NodeId node = Admitting;
        using var body = new StringContent(new JsonObject { ["raw"] = Convert.ToBase64String(transaction) }.ToJsonString(),
            System.Text.Encoding.UTF8, "application/json");
        (int status, string reply) = await AnswerAsync(() => clients[node].PostAsync(At(Transactions), body, cancellation), cancellation);
        _answers.Add(new EndpointAnswer(node.ToString(), Transactions, status, 202));
        if (status != 202)
            return;
        string path = $"{Transactions}/{JsonNode.Parse(reply)!["id"]}";
        string? seen = null;
        (int found, _) = await UntilAsync(() => GetAsync(clients, node, path, cancellation),
            a => a.Status == 200 && (seen = JsonNode.Parse(a.Text)!["status"]?.ToString()) == "FINALIZED", cancellation);
        _answers.Add(new EndpointAnswer(node.ToString(), path, found,
            Wrong: seen == "FINALIZED" ? null : $"the {what} is {seen ?? "unknown"} after {Timeout.TotalSeconds:0} s"));
    }

    private static async Task<(int Status, string Text)> UntilAsync(Func<Task<(int Status, string Text)>> ask,
        Func<(int Status, string Text), bool> isEnough, CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            (int Status, string Text) answer = await ask();
            if (isEnough(answer) || waited.Elapsed > Timeout)
                return answer;
            await Task.Delay(Pause, cancellation);
        }
    }

    private static Task<(int Status, string Text)> GetAsync(NodeClients clients, NodeId node, string path,
        CancellationToken cancellation) =>
        AnswerAsync(() => clients[node].GetAsync(At(path), cancellation), cancellation);

    private static async Task<(int Status, string Text)> AnswerAsync(Func<Task<HttpResponseMessage>> ask, CancellationToken cancellation)
    {
        try
        {
            using HttpResponseMessage response = await ask();
            return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(cancellation));
        }
        catch (Exception silence) when (silence is HttpRequestException
            || (silence is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return (0, ""); // No answer is reported as status 0.
        }
    }

    private static Uri At(string path) => new(path, UriKind.Relative);
}
