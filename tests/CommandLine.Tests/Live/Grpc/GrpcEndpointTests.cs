using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Google.Protobuf;
using Grpc.Core;
using static Aurigraph.CommandLine.Tests.Live.Grpc.GrpcClient;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>The gRPC port of a node whose answers the test decides.</summary>
public sealed class GrpcEndpointTests : IAsyncLifetime, IDisposable
{
    private const string Token = "0123456789abcdef";

    private readonly FakeNodeView _view = new(NodeId.Business(1));
    private readonly HttpClient _http = new();
    private NodeEndpoints? _node;
    private GrpcClient? _client;

    private Transactions.TransactionsClient Calls => _client!.Calls;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _client?.Dispose();
        if (_node is not null)
            await _node.DisposeAsync();
    }

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task A_transfer_has_the_same_bytes_and_ID_as_over_HTTP()
    {
        await StartAsync();
        Transaction reply = await Calls.SubmitAsync(Transfer(5));
        using HttpResponseMessage other =
            await _http.PostAsJsonAsync("/api/v11/transactions", new { fromAddress = 7, toAddress = 8, amount = 1, nonce = 5 });
        Transaction raw = await Calls.SubmitAsync(new SubmitRequest { Raw = ByteString.CopyFrom(_view.Submitted.First()) });

        Assert.Same(typeof(GrpcEndpointTests).Assembly, reply.GetType().Assembly);
        Assert.Equal((TransactionState.Pending, 7UL, 8UL, 1UL, 5UL),
            (reply.Status, reply.FromAddress, reply.ToAddress, reply.Amount, reply.Nonce));
        Assert.Equal(reply.Id, (string?)JsonNode.Parse(await other.Content.ReadAsStringAsync())!["id"]);
        Assert.Equal(reply, raw);
    }

    [Fact]
    public async Task Submitting_and_reading_need_the_token()
    {
        await StartAsync(new EndpointSettings { Token = Token });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);

        await FailsAsync(StatusCode.Unauthenticated, stream.ResponseStream.MoveNext());
        await FailsAsync(StatusCode.Unauthenticated, Calls.SubmitAsync(Transfer(1)).ResponseAsync);
        await FailsAsync(StatusCode.Unauthenticated, Calls.SubmitAsync(Transfer(1), Bearer("another")).ResponseAsync);
        Assert.Empty(_view.Submitted);
        Transaction admitted = await Calls.SubmitAsync(Transfer(1), Bearer(Token));
        _view.Known[admitted.Id] = Status(admitted.Id, "FINALIZED", _view.Submitted.Single());
        await FailsAsync(StatusCode.Unauthenticated, Calls.GetStatusAsync(new StatusRequest { Id = admitted.Id }).ResponseAsync);
        await FailsAsync(StatusCode.Unauthenticated, Calls.GetAccountsAsync(new AccountsRequest { Addresses = { 7 } }).ResponseAsync);
        await FailsAsync(StatusCode.Unauthenticated, Calls.GetRecordAsync(new RecordRequest()).ResponseAsync);
        Transaction found = await Calls.GetStatusAsync(new StatusRequest { Id = admitted.Id }, Bearer(Token));
        Assert.Equal((TransactionState.Finalized, FakeNodeView.Admission), (found.Status, found.CreatedAt.ToDateTimeOffset()));

        static Metadata Bearer(string token) => new() { { "authorization", $"Bearer {token}" } };
    }

    [Theory]
    [InlineData("invalid", StatusCode.InvalidArgument)]
    [InlineData("overloaded", StatusCode.ResourceExhausted)]
    [InlineData("memory", StatusCode.Unavailable)]
    [InlineData("unreachable", StatusCode.Unavailable)]
    [InlineData("timeout", StatusCode.DeadlineExceeded)]
    public async Task A_rejection_has_its_status_code_and_reason(string reason, StatusCode code)
    {
        _view.Submission = (_, _) =>
            reason == "timeout" ? new TaskCompletionSource<SubmissionOutcome>().Task : Task.FromResult(new SubmissionOutcome(null, reason));
        await StartAsync(new EndpointSettings { SubmissionTimeout = TimeSpan.FromMilliseconds(50) });

        RpcException refused = await FailsAsync(code, Calls.SubmitAsync(Transfer(1)).ResponseAsync);

        Assert.Equal(reason, refused.Trailers.GetValue("aurigraph-reason"));
        Assert.Equal(0, await CountAsync("kind=\"oversize\""));
    }

    [Fact]
    public async Task Bad_input_is_refused_with_its_field()
    {
        await StartAsync();
        (SubmitRequest Request, string? Field)[] cases =
        [
            (new(), null),
            (Transfer(1, payer: 1_000), "fromAddress"),
            (new() { Transfer = new() { FromAddress = 0, ToAddress = ulong.MaxValue, Amount = 0 } }, "toAddress"),
            (new() { Transfer = new() { FromAddress = 0, ToAddress = 0, Amount = 1UL << 63 } }, "amount"),
            (new() { Transfer = new() { ToAddress = 8, Amount = 1, Nonce = 1 } }, "fromAddress"),
            (new() { Transfer = new() { FromAddress = 7, Amount = 1, Nonce = 1 } }, "toAddress"),
            (new() { Transfer = new() { FromAddress = 7, ToAddress = 8, Nonce = 1 } }, "amount"),
            (new() { Deployment = new() { Code = ByteString.CopyFromUtf8("abc"), Nonce = 1 } }, "fromAddress"),
            (new() { Transfer = new() { Signature = ByteString.CopyFromUtf8("x") } }, "signature"),
            (new() { Raw = ByteString.Empty }, "raw"),
            (new() { Raw = ByteString.CopyFrom([.. new byte[8], 9, 0, 0, .. "CODE"u8, 0x81, .. new byte[24]]) }, "raw"),
            (new() { Deployment = new() { FromAddress = 0 } }, "code"),
            (new() { Deployment = new() { FromAddress = 0, Code = ByteString.CopyFrom(new byte[9]) } }, "code"),
        ];
        foreach ((SubmitRequest request, string? field) in cases)
        {
            RpcException refused = await FailsAsync(StatusCode.InvalidArgument, Calls.SubmitAsync(request).ResponseAsync);
            Assert.Equal(field, refused.Trailers.GetValue("aurigraph-field"));
        }
        await FailsAsync(StatusCode.InvalidArgument, Calls.GetStatusAsync(new StatusRequest { Id = "7" }).ResponseAsync);
        await FailsAsync(StatusCode.NotFound, Calls.GetStatusAsync(new StatusRequest { Id = new string('a', 32) }).ResponseAsync);
        _view.Identity = _view.Identity with { OrdersNonces = true };
        await FailsAsync(StatusCode.InvalidArgument, Calls.SubmitAsync(new SubmitRequest { Transfer = new() }).ResponseAsync);
        Assert.Empty(_view.Submitted);
    }

    [Fact]
    public async Task A_full_ledger_refuses_new_code_on_both_ports()
    {
        ContractStore full = ContractStore.Empty.With(new byte[ContractStore.BytesMax]);
        await StartAsync(new EndpointSettings { Contracts = () => full });

        await FailsAsync(StatusCode.ResourceExhausted,
            Calls.SubmitAsync(new SubmitRequest { Deployment = new() { FromAddress = 0, Code = ByteString.CopyFromUtf8("abc") } })
                .ResponseAsync);
        using HttpResponseMessage reply = await _http.PostAsJsonAsync(
            "/api/v11/transactions", new { transactionType = "SMART_CONTRACT", fromAddress = 7, data = "YWJj" });

        Assert.Equal(HttpStatusCode.InsufficientStorage, reply.StatusCode);
        Assert.Empty(_view.Submitted);
    }

    [Fact]
    public async Task A_message_that_is_too_large_is_refused_and_counted()
    {
        await StartAsync();
        await FailsAsync(StatusCode.ResourceExhausted,
            Calls.SubmitAsync(new SubmitRequest { Raw = ByteString.CopyFrom(new byte[64_000]) }).ResponseAsync);
        await UntilAsync(async () => await CountAsync("kind=\"oversize\"") == 1);
    }

    [Fact]
    public async Task An_internal_failure_is_counted_and_its_text_stays_in_the_node()
    {
        _view.Submission = (_, _) => throw new InvalidOperationException("inner words");
        await StartAsync();

        RpcException failed = await FailsAsync(StatusCode.Internal, Calls.SubmitAsync(Transfer(1)).ResponseAsync);

        Assert.DoesNotContain("inner words", failed.Status.Detail);
        Assert.Equal(1, await CountAsync("aurigraph_endpoint_failures_total{"));
    }

    [Fact]
    public async Task A_stream_answers_in_order_and_goes_on_after_a_refusal()
    {
        await StartAsync();
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        foreach (SubmitRequest request in (SubmitRequest[])[Transfer(1), Transfer(2, payer: 1_000), Transfer(3)])
            await stream.RequestStream.WriteAsync(request);
        await stream.RequestStream.CompleteAsync();

        List<SubmitResult> results = await stream.ResponseStream.ReadAllAsync().ToListAsync();

        Assert.Equal([1UL, null, 3UL], results.Select(r => r.Admitted?.Nonce));
        Assert.Equal(((int)StatusCode.InvalidArgument, "fromAddress"), (results[1].Refused.Code, results[1].Refused.Field));
    }

    [Theory]
    [InlineData(false, "refused 2 1 2")]
    [InlineData(true, "refused refused 1 2")]
    public async Task With_ordered_nonces_a_stream_takes_nothing_before_the_transaction_that_found_no_room(bool isOrdered, string taken)
    {
        _view.Identity = _view.Identity with { OrdersNonces = isOrdered };
        _view.Submission = (_, _) =>
            Task.FromResult(_view.Submitted.Count == 1 ? new SubmissionOutcome(null, "overloaded") : new SubmissionOutcome("1", null));
        await StartAsync();
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        foreach (ulong nonce in (ulong[])[1, 2, 1, 2])
            await stream.RequestStream.WriteAsync(Transfer(nonce));
        await stream.RequestStream.CompleteAsync();

        List<SubmitResult> results = await stream.ResponseStream.ReadAllAsync().ToListAsync();

        Assert.Equal(taken, string.Join(' ', results.Select(r => r.Admitted is null ? "refused" : $"{r.Admitted.Nonce}")));
    }

    [Fact]
    public async Task A_repeated_submission_gets_the_present_status_and_the_name_of_the_scheme_may_have_any_case()
    {
        _view.Submission = (bytes, _) =>
        {
            _view.Known["1"] = Status("1", "FINALIZED", bytes) with { Result = new(TransferOutcome.Applied), Index = new LogIndex(20) };
            return Task.FromResult(new SubmissionOutcome("1", null) { IsRepeated = true });
        };
        await StartAsync(new EndpointSettings { Token = Token });

        Transaction reply = await Calls.SubmitAsync(Transfer(1), new Metadata { { "authorization", $"bearer {Token}" } });

        Assert.Equal((TransactionState.Finalized, Outcome.Applied, 20UL), (reply.Status, reply.Executed.Outcome, reply.Executed.LogIndex));
    }

    [Fact]
    public async Task A_stream_submits_in_order_while_earlier_results_wait_as_they_do_for_Redis()
    {
        TaskCompletionSource shared = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _view.Submission = async (bytes, _) =>
        {
            await shared.Task;
            return new SubmissionOutcome(FakeNodeView.NameOf(bytes.Span), null);
        };
        await StartAsync(new EndpointSettings { SubmissionTimeout = TimeSpan.FromMinutes(2) });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        for (ulong nonce = 0; nonce < 520; nonce++)
            await stream.RequestStream.WriteAsync(Transfer(nonce));
        await stream.RequestStream.CompleteAsync();

        await UntilAsync(() => Task.FromResult(_view.Submitted.Count == 500));
        shared.SetResult();

        List<SubmitResult> results = await stream.ResponseStream.ReadAllAsync().ToListAsync();
        Assert.Equal(Enumerable.Range(0, 520), results.Select(r => (int)r.Admitted.Nonce));
        Assert.Equal(results.Select(r => r.Admitted.Id), _view.Submitted.Select(bytes => FakeNodeView.NameOf(bytes)));
    }

    [Fact]
    public async Task Code_is_refused_on_both_ports_until_the_network_uses_a_version_of_this_release()
    {
        _view.Reading = () => FakeNodeView.Blank with { Protocol = new(8, 8, 7, []) };
        await StartAsync();

        RpcException refused = await FailsAsync(StatusCode.Unavailable,
            Calls.SubmitAsync(new SubmitRequest { Deployment = new() { FromAddress = 0, Code = ByteString.CopyFromUtf8("abc") } })
                .ResponseAsync);
        using HttpResponseMessage reply = await _http.PostAsJsonAsync(
            "/api/v11/transactions", new { transactionType = "SMART_CONTRACT", fromAddress = 7, data = "YWJj" });

        Assert.Equal(("version", HttpStatusCode.ServiceUnavailable), (refused.Trailers.GetValue("aurigraph-reason"), reply.StatusCode));
        Assert.Contains("live.protocolVersion", await reply.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Empty(_view.Submitted);
    }

    [Fact]
    public async Task A_stream_is_read_only_while_fewer_than_500_of_its_transactions_are_pending()
    {
        int mostPending = 0;
        _view.Submission = (bytes, _) =>
        {
            string id = FakeNodeView.NameOf(bytes.Span);
            _view.Known[id] = Status(id, "PENDING", bytes);
            mostPending = Math.Max(mostPending, _view.Known.Count(k => k.Value.Status == "PENDING"));
            return Task.FromResult(new SubmissionOutcome(id, null));
        };
        await StartAsync();
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        for (ulong nonce = 0; nonce < 520; nonce++)
            await stream.RequestStream.WriteAsync(Transfer(nonce));
        Queue<string> pending = new();
        for (int read = 0; read < 520; read++)
        {
            if (read >= 500)
            {
                // Other calls of the connection go on meanwhile.
                Transaction oldest = await Calls.GetStatusAsync(new StatusRequest { Id = pending.Dequeue() }, deadline: Deadline);
                Assert.Equal(read, _view.Submitted.Count);
                _view.Known[oldest.Id] = _view.Known[oldest.Id] with { Status = "FINALIZED" };
            }
            Assert.True(await stream.ResponseStream.MoveNext());
            pending.Enqueue(stream.ResponseStream.Current.Admitted.Id);
        }
        Assert.Equal(500, mostPending);
    }

    [Fact]
    public async Task Calls_beyond_the_limit_are_refused_and_a_node_that_stops_ends_its_streams()
    {
        await StartAsync(new EndpointSettings { ConcurrentConnectionsMax = 1, CloseTimeout = Stuck.After });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        await stream.RequestStream.WriteAsync(Transfer(1));
        Assert.True(await stream.ResponseStream.MoveNext());

        await FailsAsync(StatusCode.ResourceExhausted, Calls.SubmitAsync(Transfer(2)).ResponseAsync);
        Task stopping = _node!.DisposeAsync().AsTask();

        Assert.Contains("the node stops", (await FailsAsync(StatusCode.Unavailable, stream.ResponseStream.MoveNext())).Status.Detail);
        await stopping;
    }

    [Fact]
    public async Task A_node_that_stops_still_answers_what_it_has_read()
    {
        TaskCompletionSource<SubmissionOutcome> shared = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _view.Submission = (_, _) => shared.Task;
        await StartAsync(new EndpointSettings { SubmissionTimeout = TimeSpan.FromMinutes(2), CloseTimeout = TimeSpan.FromMinutes(2) });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        await stream.RequestStream.WriteAsync(Transfer(1));
        await UntilAsync(() => Task.FromResult(!_view.Submitted.IsEmpty));

        Task stopping = _node!.DisposeAsync().AsTask();
        shared.SetResult(new SubmissionOutcome("an ID", null));

        Assert.True(await stream.ResponseStream.MoveNext());
        Assert.Equal("an ID", stream.ResponseStream.Current.Admitted.Id);
        await FailsAsync(StatusCode.Unavailable, stream.ResponseStream.MoveNext());
        await stopping;
    }

    [Fact]
    public async Task A_silent_stream_is_ended()
    {
        ManualClock clock = new();
        await StartAsync(new EndpointSettings { Clock = clock, KeepAliveTimeout = TimeSpan.FromSeconds(200) });
        using AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> stream = Calls.SubmitStream(deadline: Deadline);
        await Unruly.ServedRecords.UntilAsync(() => clock.HasTimerIn(TimeSpan.FromSeconds(200)), "the stream waits for a request");

        clock.Advance(TimeSpan.FromSeconds(200));

        Assert.Contains("silent for 200 s",
            (await FailsAsync(StatusCode.DeadlineExceeded, stream.ResponseStream.MoveNext())).Status.Detail);
    }

    [Fact]
    public async Task A_node_serves_the_published_proto_and_names_its_port()
    {
        await StartAsync();
        Assert.Equal(await File.ReadAllTextAsync(RepositoryFolder.PathOf("engine/Worlds/Live/Grpc/transactions.proto")),
            await _http.GetStringAsync("/api/v11/transactions.proto"));
        Assert.Equal(_node!.GrpcPort, (int?)JsonNode.Parse(await _http.GetStringAsync("/api/v11/info"))!["network"]!["ports"]!["grpc"]);
    }

    [Fact]
    public async Task A_port_in_use_is_named_with_its_key()
    {
        using TcpListener other = new(IPAddress.Loopback, 0);
        other.Start();
        int port = ((IPEndPoint)other.LocalEndpoint).Port;

        EndpointsUnavailableException refused = await Assert.ThrowsAsync<EndpointsUnavailableException>(
            () => NodeEndpoints.StartAsync(_view, new EndpointSettings { GrpcPort = port }));

        Assert.Equal($"The gRPC endpoints cannot listen on 127.0.0.1:{port}: the port is in use. "
            + "Stop the process that uses it, or give another port in `live.grpcPort`.", refused.Message);
    }

    [Fact]
    public async Task Accounts_come_in_the_order_of_the_request()
    {
        _view.Accounts = new(
            (accounts, answer) => answer([.. accounts.Select(a => new AccountReading(10 * a, a == 7 ? 3UL : null, new LogIndex(19)))]),
            () => null);
        await StartAsync(new EndpointSettings());

        AccountsReply reply = await Calls.GetAccountsAsync(new AccountsRequest { Addresses = { 9, 7, 9 } });

        Assert.Equal([(90L, false), (70L, true), (90L, false)], reply.Accounts.Select(a => (a.Balance, a.HasLastNonce)));
        Assert.Equal(19UL, reply.LastApplied);
    }

    [Theory]
    [InlineData(0, 7, StatusCode.InvalidArgument, "1 to 1000")]
    [InlineData(1_001, 7, StatusCode.InvalidArgument, "1 to 1000")]
    [InlineData(1, 1_000, StatusCode.NotFound, "from 0 to 999")]
    [InlineData(1, 7, StatusCode.Unavailable, "too many requests wait")]
    public async Task A_wrong_call_for_accounts_and_one_too_many_are_refused(int count, ulong address, StatusCode code, string words)
    {
        _view.Accounts = new((_, _) => { }, () => null);
        Assert.All(Enumerable.Range(0, 1_000), _ => Assert.Null(_view.Accounts.Ask([1], _ => { })));
        await StartAsync();

        AccountsRequest request = new() { Addresses = { Enumerable.Repeat(address, count) } };
        RpcException refused = await FailsAsync(code, Calls.GetAccountsAsync(request).ResponseAsync);

        Assert.Contains(words, refused.Status.Detail, StringComparison.Ordinal);
    }

    private static TransactionStatus Status(string id, string status, ReadOnlyMemory<byte> bytes) =>
        new(id, status, FakeNodeView.Admission, null, bytes);

    private static async Task<RpcException> FailsAsync(StatusCode code, Task call)
    {
        RpcException failure = await Assert.ThrowsAsync<RpcException>(() => call);
        Assert.True(code == failure.StatusCode, $"expected {code}: {failure.Status}");
        return failure;
    }

    private static async Task UntilAsync(Func<Task<bool>> condition)
    {
        using CancellationTokenSource deadline = new(Stuck.After);
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(20));
        while (!await condition())
            await pause.WaitForNextTickAsync(deadline.Token);
    }

    private async Task<int> CountAsync(string words) => (await _http.GetStringAsync("/q/metrics")).Split('\n')
        .Where(l => l.StartsWith("aurigraph_endpoint_", StringComparison.Ordinal) && l.Contains(words, StringComparison.Ordinal))
        .Sum(l => int.Parse(l[(l.LastIndexOf(' ') + 1)..]));

    private async Task StartAsync(EndpointSettings? settings = null)
    {
        _node = await NodeEndpoints.StartAsync(_view, PatientSettings.Of(settings) with { GrpcPort = 0 });
        _client = new GrpcClient(_node.GrpcPort!.Value);
        _http.BaseAddress = _node.Address;
    }
}
