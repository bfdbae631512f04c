using System.Collections.ObjectModel;
using System.Globalization;
using System.Net.Http;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Pays through the HTTP API, and keeps its own book of the balances. It sends a transfer again until that is acknowledged, and
/// never afterwards, so an acknowledged transfer that the nodes have lost stays lost. Payers never receive, so losses cannot cancel out.
/// </summary>
/// <param name="nodes">The nodes, in the order of their ports.</param>
/// <param name="firstPort">The first port of the first node.</param>
/// <param name="generator">Draws the transfers.</param>
/// <param name="records">The records that its transfers also write; null for plain transfers.</param>
internal sealed class PayingClient(IReadOnlyList<string> nodes, int firstPort, SeededGenerator generator, RecordBook? records) : IDisposable
{
    private const long InitialBalance = 1_000_000;

    private static readonly int[] Payers = [1, 260, 520, 780], Payees = [130, 390, 650, 999];

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(3) };
    private readonly Dictionary<int, long> _balances = Payers.Concat(Payees).ToDictionary(account => account, _ => InitialBalance);
    private readonly List<Transfer> _open = [];
    private long _nonce;

    /// <summary>The number of transfers that were acknowledged.</summary>
    public long Acknowledged { get; private set; }

    /// <summary>Whether all nodes say that they are ready.</summary>
    public bool AreAllReady() => nodes.Reverse().All(node => Ask(node, "/q/health/ready") is not null);

    /// <summary>Begins one to three transfers of different payers, unless some are open, and follows up all that are open.</summary>
    public void Pay()
    {
        for (long left = _open.Count == 0 ? 1 + generator.NextInt64(3) : 0; left > 0; left--)
        {
            _nonce++;
            _open.Add(new Transfer(Payers[_nonce % Payers.Length], Payees[generator.NextInt64(Payees.Length)],
                Amount: 1 + generator.NextInt64(99), _nonce));
        }
        FollowUp();
    }

    /// <summary>Sends the open transfers that the node does not know, and books those that it reports as final.</summary>
    /// <returns>Whether none is open any more.</returns>
    public bool FollowUp()
    {
        foreach (Transfer transfer in _open.ToList())
        {
            transfer.Id ??= (string?)Ask(NetworkPlan.Business, "/api/v11/transactions", BodyOf(transfer))?["id"];
            JsonNode? known = transfer.Id is null ? null : Ask(NetworkPlan.Business, $"/api/v11/transactions/{transfer.Id}");
            string? status = (string?)known?["status"];
            if (status == "FINALIZED")
                Book(transfer);
            else if (status != "PENDING")
                transfer.Id = null;
        }
        return _open.Count == 0;
    }

    /// <summary>Says how the nodes differ from the book or from each other; null if they do not. No transfer may be open.</summary>
    public string? Difference()
    {
        foreach (string node in nodes.Where(node => node != NetworkPlan.Slim))
        {
            foreach ((int account, long expected) in _balances)
            {
                long? balance = (long?)Ask(node, string.Create(CultureInfo.InvariantCulture, $"/api/v11/accounts/{account}"))?["balance"];
                if (balance != expected)
                    return string.Create(CultureInfo.InvariantCulture, $"{node} gives account {account} '{balance}' instead of {expected}");
            }
            if (WrongRecordOf(node) is { } wrong)
                return wrong;
        }
        return DifferentHashes(nodes, "stateHash") ?? DifferentHashes(nodes.Where(node => node != NetworkPlan.Slim), "balancesHash");
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private JsonObject BodyOf(Transfer transfer) => records is null ? transfer.ToJson()
        : new() { ["raw"] = Convert.ToBase64String(records.CallOf(transfer.Payer, transfer.Payee, transfer.Amount, transfer.Nonce)) };

    private string? WrongRecordOf(string node)
    {
        foreach ((string key, int expected) in records?.Expected ?? ReadOnlyDictionary<string, int>.Empty)
        {
            string? value = (string?)Ask(node, $"/api/v11/records?key={key}")?["value"];
            int? length = value is null ? null : Convert.FromBase64String(value).Length;
            if (length != expected)
                return string.Create(CultureInfo.InvariantCulture, $"{node} gives record {key} '{length}' bytes instead of {expected}");
        }
        return null;
    }

    private string? DifferentHashes(IEnumerable<string> compared, string name)
    {
        string?[] hashes = [.. compared.Select(node => (string?)Ask(node, "/api/v11/state/hash")?[name])];
        return hashes[0] is not null && Array.TrueForAll(hashes, hash => hash == hashes[0]) ? null
            : $"the nodes differ in {name}: {string.Join(", ", hashes)}";
    }

    private void Book(Transfer transfer)
    {
        records?.Book(transfer.Payer, transfer.Nonce);
        _open.Remove(transfer);
        _balances[transfer.Payer] -= transfer.Amount;
        _balances[transfer.Payee] += transfer.Amount;
        Acknowledged++;
    }

    /// <summary>The answer of a node; null if it gives none or refuses.</summary>
    private JsonNode? Ask(string node, string path, JsonObject? body = null)
    {
        int port = firstPort + (nodes.TakeWhile(other => other != node).Count() * LiveSettings.PortsPerNode) + 2;
        var address = new Uri(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}{path}"));
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, address);
        request.Content = body is null ? null : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        try
        {
            using HttpResponseMessage reply = _http.Send(request);
            return reply.IsSuccessStatusCode ? JsonNode.Parse(reply.Content.ReadAsStream()) : null;
        }
        catch (Exception problem) when (problem is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }

    private sealed record Transfer(int Payer, int Payee, long Amount, long Nonce)
    {
        public string? Id { get; set; }

        public JsonObject ToJson() => new() { ["fromAddress"] = Payer, ["toAddress"] = Payee, ["amount"] = Amount, ["nonce"] = Nonce };
    }
}
