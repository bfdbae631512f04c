using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.World;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Events;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>One list of transfers, given to simulated nodes and to real ones.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class BothWorldsTests
{
    private const int Accounts = 8;
    private static readonly NodeId Origin = NodeId.Business(1);
    private static readonly NodeId Asked = NodeId.Validator(2);

    [Theory]
    [InlineData("{state: memory, checkpointInterval: 1s, nonces: ordered}", "Applied NonceTooOld NonceUsed Uncovered")]
    [InlineData("{state: disk, cache: 16MB, writeBuffer: 8MB}", "Applied Repeated Uncovered")]
    public async Task The_same_transfers_give_the_same_outcomes_and_balances(string storage, string outcomes)
    {
        List<Transfer> transfers = DrawTransfers();
        int grpcPort = FreePorts.Find(2)!.Value;
        await using RunningNodes nodes = await SmallNetwork.StartAsync(
            $"storage={storage}", "simulation.detail=full", "workload.stages=[{ rate: 0/s, for: rest }]", $"live.grpcPort={grpcPort}");

        Ledger simulated = Simulate(nodes.Experiment, transfers);
        Ledger live = await RunLiveAsync(nodes, grpcPort, transfers);

        Assert.Equal(outcomes, string.Join(' ', simulated.Results.Select(r => $"{r.Outcome}").Distinct().Order(StringComparer.Ordinal)));
        Assert.Equal(simulated.Results, live.Results);
        Assert.Equal(simulated.Accounts, live.Accounts);
    }

    /// <summary>Amounts are so large that outcomes depend on the order. Some transfers repeat, and some nonces leap ahead.</summary>
    private static List<Transfer> DrawTransfers()
    {
        var draws = new SeededGenerator(55);
        ulong[] nonces = new ulong[Accounts];
        List<Transfer> transfers = [];
        while (transfers.Count < 300)
        {
            long payer = draws.NextInt64(Accounts);
            nonces[payer] += draws.NextDouble() < 0.05 ? 100UL : 1;
            var fresh = new Transfer(payer, draws.NextInt64(Accounts), 1 + draws.NextInt64(LedgerSetup.InitialBalance), nonces[payer]);
            Transfer earlier = transfers.Count == 0 ? fresh : transfers[(int)draws.NextInt64(transfers.Count)];
            transfers.Add(draws.NextDouble() switch { < 0.15 => earlier, < 0.25 => earlier with { Amount = fresh.Amount }, _ => fresh });
        }
        return transfers;
    }

    private static Ledger Simulate(ExperimentDefinition experiment, List<Transfer> transfers)
    {
        var results = new ResultLog();
        using var world = new SimulatedWorld(experiment, new Trace(), results);
        RunFor(Duration.FromSeconds(10));
        foreach (Transfer transfer in transfers)
        {
            world.Find(Origin).Submit(new TransactionGroup([world.Kernel.Now.Nanoseconds], BytesOf(transfer, experiment), null));
            RunFor(Duration.FromMilliseconds(7));
        }
        RunFor(Duration.FromSeconds(2));
        List<(long, ulong?)> accounts = [];
        for (int account = 0; account < Accounts; account++)
        {
            world.Find(Asked).ReadAccount(account, reading => accounts.Add((reading.Balance, reading.LastNonce)));
            RunFor(Duration.FromMilliseconds(100));
        }
        return new Ledger(results.Results, accounts);

        void RunFor(Duration time) => world.Kernel.RunUntil(world.Kernel.Now + time, CancellationToken.None);
    }

    private static async Task<Ledger> RunLiveAsync(RunningNodes nodes, int grpcPort, List<Transfer> transfers)
    {
        using var client = new GrpcClient(grpcPort);
        using AsyncDuplexStreamingCall<V11.Batch, V11.BatchResults> call = client.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        foreach (Transfer transfer in transfers)
            await call.RequestStream.WriteAsync(new V11.Batch { Transactions = ByteString.CopyFrom(BytesOf(transfer, nodes.Experiment)) });
        await call.RequestStream.CompleteAsync();
        List<V11.BatchResults> answers = await call.ResponseStream.ReadAllAsync().ToListAsync();
        List<TransferResult> results =
        [
            .. answers.SelectMany(answer => answer.Results).Where(r => r.Executed is not null).OrderBy(r => r.Batch)
                .Select(r => new TransferResult((TransferOutcome)r.Executed.Outcome, (EarlierTransfer)r.Executed.Earlier)),
        ];
        long last = await AppliedAsync(Origin);
        await nodes.UntilAsync(async () => await AppliedAsync(Asked) >= last, $"{Asked} has applied all transfers");
        List<(long, ulong?)> accounts = [];
        for (int account = 0; account < Accounts; account++)
        {
            JsonNode reading = await nodes.GetAsync(Asked, $"/api/v11/accounts/{account}");
            accounts.Add(((long)reading["balance"]!, (string?)reading["lastNonce"] is { } nonce ? ulong.Parse(nonce) : null));
        }
        return new Ledger(results, accounts);

        async Task<long> AppliedAsync(NodeId node) => (long)(await nodes.GetAsync(node, "/api/v11/accounts/0"))["lastApplied"]!;
    }

    private static byte[] BytesOf(Transfer transfer, ExperimentDefinition experiment)
    {
        byte[] bytes = new byte[experiment.Workload.TransactionSize.Bytes];
        transfer.Write(bytes);
        return bytes;
    }

    private sealed record Ledger(List<TransferResult> Results, List<(long Balance, ulong? LastNonce)> Accounts);

    private sealed class ResultLog : IEventLog
    {
        public List<TransferResult> Results { get; } = [];

        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            if (nodeEvent is Executed executed)
                Results.AddRange(executed.Results.Span);
        }
    }
}
