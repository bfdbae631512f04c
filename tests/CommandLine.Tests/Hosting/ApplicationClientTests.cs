using Aurigraph.Applications.Mixes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>What real nodes with an application promise their clients.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ApplicationClientTests
{
    private const string WithGrpc = "workload.client.protocol=grpc-batch";
    private const string Ordered = "state: memory, checkpointInterval: 10m, nonces: ordered";
    private static readonly NodeId Business = ApplicationNetwork.Business;

    [Theory]
    [InlineData(Ordered)]
    [InlineData("state: disk")]
    public async Task Streams_of_calls_far_larger_than_expected_keep_their_order_and_a_copy_learns_its_outcome(string storage)
    {
        await using var network = new ApplicationNetwork(1, WithGrpc) { Storage = storage };
        network.Start(Tally.First, network.All);
        await network.UntilReadyAsync(network.All);
        await network.CallAsync(Tally.Count);
        int port = (int)(await network.Operated.GetAsync(Business, "/api/v11/info"))!["network"]!["ports"]!["grpc"]!;
        using var client = new GrpcClient(port);

        // Small calls find room where large ones find none, so they would overtake.
        BatchResult[][] streams = await Task.WhenAll(Enumerable.Range(1, ApplicationNetwork.Accounts - 1).Select(signer =>
            SendAsync(client, [.. Enumerable.Range(1, 40).Select(n => CallOf(Tally.Count, signer, n, n % 2 == 0 ? 0 : 50_000))])));

        foreach (BatchResult[] results in streams)
        {
            Assert.All(results.SkipWhile(result => result.Executed is not null), result => Assert.NotNull(result.Refused));
            ulong[] entries = [.. results.TakeWhile(result => result.Executed is not null).Select(result => result.Executed.LogIndex)];
            Assert.Equal(entries.Order(), entries);
        }
        Assert.Contains(streams, results => results[^1].Executed is not null);

        byte[] invalid = CallOf(Tally.Parse, signer: 1, nonce: 100, dataBytes: 0);
        BatchResult[] copies = await SendAsync(client, invalid, invalid);
        Assert.Equal((Outcome.Invalid, Earlier.Invalid), (copies[0].Executed.Outcome, copies[1].Executed.Earlier));
    }

    private static byte[] CallOf(int kind, int signer, int nonce, int dataBytes)
    {
        var call = new Applications.Transaction { Kind = kind, Signer = signer, Writes = [signer], Data = new byte[dataBytes] };
        byte[] bytes = new byte[CallLimits.SizeOf(call)];
        Call.Write(bytes, call, (ulong)nonce);
        return bytes;
    }

    /// <summary>Sends each call as a batch of one stream, and returns the last result of each.</summary>
    private static async Task<BatchResult[]> SendAsync(GrpcClient client, params byte[][] calls)
    {
        using AsyncDuplexStreamingCall<Batch, BatchResults> stream = client.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        Task<List<BatchResult>> reading = stream.ResponseStream.ReadAllAsync().SelectMany(some => some.Results).ToListAsync().AsTask();
        foreach (byte[] call in calls)
            await stream.RequestStream.WriteAsync(new Batch { Transactions = ByteString.CopyFrom(call) });
        await stream.RequestStream.CompleteAsync();
        return [.. (await reading).Where(result => !result.Finalized).OrderBy(result => result.Batch)];
    }
}
