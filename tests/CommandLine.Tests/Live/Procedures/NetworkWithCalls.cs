using System.Net;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Storage.Audits;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Bank;

namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>Real nodes in this process, whose batches have transactions of different sizes, and a client that knows what their ledger must
/// hold. Logs are short, so that a node without data needs a snapshot.</summary>
internal sealed class NetworkWithCalls : IAsyncDisposable
{
    private const int Payer = 2, Payee = 901, Amount = 5, DepositKind = 1, NodesPerRoleMax = 4;

    private const string Scenario = """
        schema: aurigraph.sim/1
        name: calls
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 1, cores: 2, memory: 1GB }
            - { role: slim, count: 2, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 1s, heartbeat: 150ms, retainedEntries: 2 }
        batching: { maxDelay: 20ms }
        crypto: { scheme: ed25519 }
        storage: { state: memory, cache: 8MB, writeBuffer: 4MB }
        workload: { transactionSize: 64B, accounts: { count: 1K, skew: none }, stages: [ { rate: 1/s, for: rest } ] }
        """;

    private static readonly HostedApplication Hosted = HostedApplication.Of(new SmallBank());
    private static readonly NodeRole[] Roles = [NodeRole.Validator, NodeRole.Business, NodeRole.Slim];

    private readonly int _firstPort = FreePorts.Find(Roles.Length * NodesPerRoleMax * LiveSettings.PortsPerNode)!.Value;
    private readonly List<NodeId> _running = [];
    private readonly CallLoad _load;
    private ulong _nonce;

    public NetworkWithCalls(CallLoad load)
    {
        _load = load;
        Nodes = Hosted.During(() => RunningNodes.Of(Read([])));
    }

    public RunningNodes Nodes { get; }

    public NodeId[] All => [.. Nodes.Experiment.Deployment.AllNodes];

    /// <summary>The rounds that the ledger must hold. Each has two payments and one contract.</summary>
    public int Rounds { get; set; }

    private string[] SettingsOfLoad => _load switch
    {
        CallLoad.Mix =>
        [
            "workload.mix=[{ name: pay, share: 100%, size: 100B, cpu: 1us, writes: 2 }]", "crypto.scheme=none", "storage.nonces=ordered",
            "storage.checkpointInterval=100ms",
        ],
        CallLoad.Application => ["application=smallbank", "storage.state=disk"],
        _ => [],
    };

    /// <summary>Sets how the scenario of later starts differs from the first one, as with <c>--set</c>.</summary>
    public void Change(params string[] overrides) => Hosted.During(() => Nodes.Use(Read(overrides)));

    /// <summary>Starts nodes, and waits until they are ready.</summary>
    public async Task StartAsync(params NodeId[] nodes)
    {
        foreach (NodeId node in nodes)
            await Nodes.StartAsync(node);
        _running.AddRange(nodes);
        await Nodes.UntilReadyAsync(nodes);
    }

    public async Task StopAsync(params NodeId[] nodes)
    {
        _running.RemoveAll(nodes.Contains);
        await Task.WhenAll(nodes.Select(Nodes.StopAsync));
    }

    /// <summary>Restarts the running nodes one after another.</summary>
    public async Task RollAsync()
    {
        foreach (NodeId node in _running.ToArray())
        {
            await StopAsync(node);
            await StartAsync(node);
        }
    }

    /// <summary>The path of a file or folder in a node's data folder.</summary>
    public string PathOf(NodeId node, string part) => Path.Combine(Nodes.FolderOf(node), part);

    public FolderVerdict Verify(NodeId node) => NodeVerification.Run(Nodes.Experiment, node, Nodes.FolderOf(node));

    /// <summary>Sends one more round to the last business node, and requires all rounds on all running nodes.</summary>
    public async Task ServesAsync()
    {
        NodeId origin = _running.Where(n => n.Role == NodeRole.Business).MaxBy(n => n.Number);
        await Nodes.UntilReadyAsync(origin);
        await Nodes.UntilAgreedAsync(origin);
        int signatureBytes = (int)Nodes.Experiment.Crypto.SignatureSize.Bytes;
        byte[][] round =
        [
            _load == CallLoad.Application ? NextCall(signatureBytes) : NextTransfer(),
            ContractDeployment.AsCall(Payer, ++_nonce, CodeOf(++Rounds), signatureBytes),
            _load == CallLoad.Contracts ? NextTransfer() : NextCall(signatureBytes),
        ];
        await Task.WhenAll(round.Select(transaction => Nodes.FinalizeAsync(origin, new { raw = Signed(transaction) })));
        await HoldsAllRoundsAsync();
    }

    /// <summary>Waits until the running nodes have one state, with the balances and the contracts of all rounds.</summary>
    public async Task HoldsAllRoundsAsync()
    {
        long paid = 2L * Rounds * Amount;
        foreach (NodeId node in _running.Where(n => n.Role != NodeRole.Slim))
        {
            await UntilGainAsync(node, Payee, paid);
            await UntilGainAsync(node, Payer, _load == CallLoad.Application ? 0 : -paid);
            foreach (string path in Enumerable.Range(1, Rounds).Select(n => $"/api/v11/contracts/{ContractStore.HashOf(CodeOf(n))}"))
                await Nodes.UntilAsync(async () => await Nodes.StatusOfAsync(node, path) == HttpStatusCode.OK, $"{node} has {path}");
        }
        await Nodes.UntilAsync(async () => (await Task.WhenAll(_running.Select(n => Nodes.GetAsync(n, "/api/v11/state/hash"))))
            .DistinctBy(state => (string?)state["stateHash"]).Count() == 1, "all nodes have the same state");
    }

    /// <summary>Waits until no archive has a gap, and stops all nodes. Requires intact folders, and all rounds in each archive.</summary>
    public async Task AuditAsync()
    {
        NodeId[] nodes = [.. _running];
        NodeId[] slims = [.. nodes.Where(n => n.Role == NodeRole.Slim)];
        foreach (NodeId slim in slims)
            await Nodes.UntilAsync(async () => await Nodes.StatusOfAsync(slim, "/q/health") == HttpStatusCode.OK, $"{slim} is healthy");
        await StopAsync(nodes);
        Assert.All(nodes, node => Assert.Empty(Verify(node).Damage));
        foreach (NodeId slim in slims)
        {
            using var disk = StoppedNode.Open(Nodes.FolderOf(slim), TimeProvider.System);
            Assert.Equal(3 * Rounds, disk.Archived().Select(e => e.Body?.Reference).DistinctBy(b => b?.Id).Sum(b => b?.Count));
        }
    }

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    private static byte[] CodeOf(int round) => [.. Enumerable.Repeat((byte)round, 500 + round)];

    private Task UntilGainAsync(NodeId node, int account, long gain)
    {
        string path = $"/api/v11/accounts/{account}";
        return Nodes.UntilAsync(
            async () => await Nodes.StatusOfAsync(node, path) == HttpStatusCode.OK
                && (long?)(await Nodes.GetAsync(node, path))["balance"] == LedgerSetup.InitialBalance + gain,
            $"account {account} has gained {gain} on {node}");
    }

    private ScenarioReading Read(string[] overrides)
    {
        string[] settings = [.. SettingsOfLoad, .. overrides];
        ScenarioReading plain = ScenarioReader.ReadText(Scenario, "calls.yaml", settings);
        Assert.True(plain.IsValid, string.Join('\n', plain.Errors));
        IEnumerable<string> addresses = plain.Experiment.Deployment.AllNodes.Select(n => $"{{ node: {n}, at: '127.0.0.1:{PortOf(n)}' }}");
        return ScenarioReader.ReadText(Scenario, "calls.yaml", [.. settings, $"live.addresses=[{string.Join(", ", addresses)}]"]);
    }

    private int PortOf(NodeId node) =>
        _firstPort + (((Array.IndexOf(Roles, node.Role) * NodesPerRoleMax) + node.Number - 1) * LiveSettings.PortsPerNode);

    private byte[] NextTransfer()
    {
        byte[] bytes = new byte[Nodes.Experiment.TransferBytes];
        new Transfer(Payer, Payee, Amount, ++_nonce).Write(bytes);
        return bytes;
    }

    private byte[] NextCall(int signatureBytes)
    {
        byte[] data = new byte[Payments.DataBytes];
        data[0] = Amount;
        int[] writes = _load == CallLoad.Application ? [Payee] : [Payer, Payee];
        var call = new Transaction { Kind = _load == CallLoad.Application ? DepositKind : 0, Signer = Payer, Writes = writes, Data = data };
        byte[] bytes = new byte[CallLimits.SizeOf(call) + signatureBytes];
        Call.Write(bytes, call, ++_nonce);
        return bytes;
    }

    private byte[] Signed(byte[] transaction)
    {
        if (Nodes.Experiment.Crypto.Scheme == SignatureScheme.None)
            return transaction;
        using var keys = new AccountKeys(Nodes.Experiment.Crypto.Scheme, Nodes.Experiment.Seed);
        keys.Sign(Payer, transaction);
        return transaction;
    }
}
