using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class GrpcNetworkTests
{
    [Fact]
    public async Task Each_admitting_node_has_its_port_and_counts_what_arrives_there()
    {
        const int Count = 1_500;
        int port = FreePorts.Find(2)!.Value;
        await using RunningNodes nodes = await SmallNetwork.StartAsync($"live.grpcPort={port}");
        using GrpcClient first = new(port), second = new(port + 1);

        Transaction deployed = await first.Calls.SubmitAsync(
            new() { Deployment = new() { FromAddress = 0, Code = ByteString.CopyFromUtf8("abc"), Nonce = 1 } });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = second.Calls.SubmitStream(deadline: GrpcClient.Deadline);
        Task<List<SubmitResult>> reading = stream.ResponseStream.ReadAllAsync().ToListAsync().AsTask();
        for (ulong nonce = 0; nonce < Count; nonce++)
            await stream.RequestStream.WriteAsync(GrpcClient.Transfer(nonce));
        await stream.RequestStream.CompleteAsync();
        List<SubmitResult> results = await reading;

        Assert.Equal(Count, results.Count(r => r.Admitted is not null));
        await nodes.UntilAsync(
            async () => await IsFinalAsync(first, deployed) && await IsFinalAsync(second, results[^1].Admitted), "all are final");
        Assert.Equal(1, await nodes.SumAsync("aurigraph_transactions_committed_total", NodeId.Business(1)));
        Assert.Equal(Count, await nodes.SumAsync("aurigraph_transactions_committed_total", NodeId.Business(2)));
        JsonNode overHttp = await nodes.GetAsync(NodeId.Business(1), $"/api/v11/transactions/{deployed.Id}");
        Assert.Equal(deployed.ContractHash, (string?)overHttp["contractHash"]);
        Assert.Null((await nodes.GetAsync(NodeId.Validator(1), "/api/v11/info"))["network"]!["ports"]!["grpc"]);
    }

    [RequiresTheory(Need.Linux)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_node_loads_gRPC_only_if_it_has_the_port_and_stops_on_a_signal(bool hasPort)
    {
        int port = FreePorts.Find(4)!.Value;
        using var folder = ScenarioFolder.With(
            "alone.yaml", ScenarioFolder.Alone + $"live: {{ basePort: {port}{(hasPort ? $", grpcPort: {port + 3}" : "")} }}");
        using var node = CommandProcess.Start(folder.Path, ["node", "--config", "alone.yaml", "--id", "validator-1"]);
        using CancellationTokenSource deadline = new(TimeSpan.FromMinutes(2));
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(100));
        while (!await AnswersAsync(port + 2))
            await pause.WaitForNextTickAsync(deadline.Token);

        Assert.Equal(hasPort, (await File.ReadAllTextAsync($"/proc/{node.Id}/maps")).Contains("/Grpc.", StringComparison.Ordinal));
        await node.SignalAsync("TERM");
        (await node.EndAsync()).Exits(ExitCode.Done);
    }

    private static async Task<bool> AnswersAsync(int port)
    {
        using HttpClient client = new();
        try
        {
            using HttpResponseMessage reply = await client.GetAsync($"http://127.0.0.1:{port}/q/health/ready");
            return reply.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // It does not listen yet.
        }
    }

    private static async Task<bool> IsFinalAsync(GrpcClient client, Transaction transaction) =>
        (await client.Calls.GetStatusAsync(new StatusRequest { Id = transaction.Id })).Status == TransactionState.Finalized;
}
