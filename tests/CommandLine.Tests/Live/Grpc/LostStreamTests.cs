using System.Collections.Concurrent;
using Aurigraph.Experiment;
using Aurigraph.SampleClient;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>The sample client, which follows the recipe of docs/guide/applications.md, while its node is killed.</summary>
[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(LiveCollection.Name)]
public sealed class LostStreamTests
{
    // The delay of appends leaves time to kill a node whose transfers are on their way, and not yet final.
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: lost-stream
        duration: 10m
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, count: 2, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 2s, heartbeat: 200ms, appendDelay: 1s }
        batching: { maxDelay: 5ms }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 30s, nonces: ordered, writeBuffer: 4MB }
        workload: { transactionSize: 64B, accounts: { count: 1K }, stages: [ { rate: 100/s, for: rest } ] }
        """;

    private const int Payers = 300;
    private const int Each = 150;
    private const int Covered = 100;

    [Requires(Need.Linux)]
    public async Task Each_payment_is_made_once_and_its_fate_is_known_although_a_node_is_killed()
    {
        int port = FreePorts.Find(2)!.Value;
        await using OperatedNetwork network = new(nodes: 3);
        IReadOnlyList<Container> containers = network.Write("net.yaml", Scenario, $"live.grpcPort={port}");
        foreach (Container container in containers)
            network.Start(container, "net.yaml");
        await network.UntilReadyAsync(containers);
        using GrpcClient first = new(port), second = new(port + 1);
        ConcurrentQueue<string> ends = new();
        Payment[] payments =
        [
            .. from payer in Enumerable.Range(1, Payers)
               from nonce in Enumerable.Range(0, Each)
               select new Payment(payer, Payee: 0, Amount: 1_000_000 / Covered, (ulong)nonce),
        ];

        Task<IReadOnlyList<Fate>> paying = new PaymentSender([first.Calls, second.Calls], [], 64, ends.Enqueue).PayAsync(payments);
        await network.UntilAsync(async () => paying.IsCompleted || await AdmittedAsync(network) > Payers * 100, "the second round is sent");
        await network.KillAsync([containers[1]]);

        Assert.Equal(payments.Select(payment => payment.Nonce < Covered ? Fate.Paid : Fate.Uncovered), await paying);
        Assert.NotEmpty(ends);
        Assert.Equal((1 + Payers) * 1_000_000L, (long?)(await network.GetAsync(NodeId.Business(2), "/api/v11/accounts/0"))!["balance"]);
    }

    private static async Task<long?> AdmittedAsync(OperatedNetwork network) =>
        (long?)(await network.GetAsync(NodeId.Business(1), "/api/v11/stats"))?["transactions"]?["admitted"];
}
