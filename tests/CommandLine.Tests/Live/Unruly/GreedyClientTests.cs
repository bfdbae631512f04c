using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Grpc;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Google.Protobuf;
using Grpc.Core;
using static Aurigraph.CommandLine.Tests.Live.Unruly.ServedRecords;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Some clients try to make a node hold more than it has, and another one must still be served.</summary>
public sealed class GreedyClientTests
{
    private const long Memory = 4_000_000;

    public static TheoryData<string> Habits => [.. Hoarding.Names];

    [Theory]
    [MemberData(nameof(Habits))]
    public async Task Clients_that_exceed_the_memory_are_closed_and_others_are_served(string habit)
    {
        await using ServedRecords node = await StartAsync(Memory);

        List<RawConnection> greedy = await Hoarding.BeginAsync(node, habit, bytes: 3 * Memory);

        await UntilAsync(() => greedy.Exists(connection => connection.IsReset), "a greedy client is closed");
        await UntilAsync(() => node.Memory.Excess <= 0, "the memory is within its limit");
        greedy.ForEach(connection => connection.EndAbruptly());
        greedy.ForEach(connection => connection.Dispose());
        await UntilAsync(() => node.Memory.Held == 0, "the greedy clients have left nothing behind");
        Assert.Equal(HttpStatusCode.OK, (await node.Http.GetAsync("/q/health/live")).StatusCode);
    }

    /// <summary>The web server does this by its own clock, so it takes real seconds.</summary>
    [Fact]
    [Trait("Category", "live")]
    public async Task A_client_that_leaves_short_replies_unread_is_closed_after_the_time_limit()
    {
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { KeepAliveTimeout = TimeSpan.FromSeconds(5) });

        RawConnection stalled = (await Hoarding.BeginAsync(node, "unread replies", bytes: 1)).Single();

        await UntilAsync(() => stalled.IsReset, "the client is closed");
    }

    [Fact]
    public async Task A_small_connection_stays_open_while_a_large_one_is_closed()
    {
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { Clock = new ManualClock() });
        RawConnection modest = await node.SendAsync(RawConnection.Get("/q/health/live"));
        await modest.ReadAsync(1);

        RawConnection greedy = await node.CallAsync("GetAccounts", Hoarding.UnfinishedMessage, isComplete: false, calls: 100);

        await UntilAsync(() => greedy.IsReset, "the greedy client is closed");
        Assert.False(modest.IsReset);
    }

    [Fact]
    public async Task A_connection_that_has_taken_all_calls_does_not_lock_out_another()
    {
        await using ServedRecords node = await StartAsync(Memory, new EndpointSettings { ConcurrentConnectionsMax = 10 });
        await node.CallAsync("SubmitBatches", [], isComplete: false, calls: 11);
        await UntilRefusedAsync(node);

        AccountsReply reply = await node.Grpc.Calls.GetAccountsAsync(new() { Addresses = { 7 } }, deadline: GrpcClient.Deadline);

        Assert.Equal(7, reply.Accounts[0].Balance);
    }

    [Fact]
    public async Task A_connection_that_has_taken_the_memory_of_streams_does_not_lock_out_another()
    {
        CallMemory calls = new(10 * StreamMemory.IdleBytes, transactions: 0);
        await using ServedRecords node = await StartAsync(Memory, calls: calls);
        await node.CallAsync("SubmitBatches", [], isComplete: false, calls: 11);
        await UntilRefusedAsync(node);

        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = node.Grpc.Calls.SubmitStream(deadline: GrpcClient.Deadline);
        await stream.RequestStream.WriteAsync(GrpcClient.Transfer(1));

        Assert.True(await stream.ResponseStream.MoveNext());
        Assert.Equal(1UL, stream.ResponseStream.Current.Admitted.Nonce);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task Info_states_the_largest_call_of_each_protocol(int beyond, bool isTaken)
    {
        await using ServedRecords node = await StartAsync(Memory);
        JsonNode limits = (await node.Http.GetFromJsonAsync<JsonNode>("/api/v11/info"))!["transactions"]!;
        byte[] CallFor(string protocol)
        {
            byte[] call = new byte[(int)limits[$"call_bytes_{protocol}"]! + beyond];
            Node.Transactions.Call.Write(call, new Applications.Transaction { Writes = [0] }, nonce: 1);
            return call;
        }

        using StringContent body = new($$"""{"raw":"{{Convert.ToBase64String(CallFor("http"))}}"}""", Encoding.UTF8, "application/json");
        using HttpRequestMessage request = new(HttpMethod.Post, "/api/v11/transactions") { Content = body };
        using HttpResponseMessage reply = await node.Http.SendAsync(request);
        Exception? refusal = await Record.ExceptionAsync(() =>
            node.Grpc.Calls.SubmitAsync(new SubmitRequest { Raw = ByteString.CopyFrom(CallFor("grpc")) }).ResponseAsync);

        Assert.Equal(isTaken, reply.StatusCode != HttpStatusCode.RequestEntityTooLarge);
        Assert.Equal(isTaken, refusal is not RpcException { StatusCode: StatusCode.ResourceExhausted });
    }

    private static async Task UntilRefusedAsync(ServedRecords node)
    {
        using CancellationTokenSource deadline = new(Stuck.After);
        while (!(await node.Http.GetStringAsync("/q/metrics", deadline.Token)).Contains("kind=\"toomany\"} 1\n", StringComparison.Ordinal))
            await Task.Yield();
    }
}
