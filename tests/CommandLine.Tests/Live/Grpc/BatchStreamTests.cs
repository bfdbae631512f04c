using System.Threading.Channels;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Grpc;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;
using Google.Protobuf;
using Grpc.Core;
using Call = Grpc.Core.AsyncDuplexStreamingCall<Aurigraph.V11.Batch, Aurigraph.V11.BatchResults>;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary><c>SubmitBatches</c> of a node with room for three transactions, whose fate the test decides.</summary>
public sealed class BatchStreamTests : IAsyncLifetime, IDisposable
{
    private const int Size = 40;
    private const long NoAccount = 1_000;
    private static readonly NodeId Self = NodeId.Business(1);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly AdmissionGate _gate = new(Self, 3, Duration.FromSeconds(1_000), new SubmitterProbe());
    private readonly Channel<TransactionGroup> _submitted = Channel.CreateUnbounded<TransactionGroup>();
    private NodeEndpoints? _node;
    private GrpcClient? _client;
    private bool _isCutOff;

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => _node!.DisposeAsync().AsTask();

    public void Dispose() => _client?.Dispose();

    [Fact]
    public async Task Each_transfer_of_a_partly_invalid_batch_gets_its_own_answer()
    {
        using Call call = await OpenAsync();
        await SendAllAsync(call, new Batch(), Of(1, NoAccount, NoAccount, 2, 3));
        await FinishNextAsync(TransferOutcome.Applied);
        await FinishNextAsync(TransferOutcome.Uncovered, TransferOutcome.Applied);

        Assert.Equal(
            ["1:0+1 Applied", "1:0+1 final", "1:1+2 an account is out of range", "1:3+1 Uncovered", "1:3+2 final", "1:4+1 Applied", "OK"],
            (await ReadAllAsync(call)).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_batch_that_is_cut_short_is_refused_whole_and_the_stream_goes_on()
    {
        using Call call = await OpenAsync();
        await SendAllAsync(call, new Batch { Transactions = ByteString.CopyFrom(Of(1, 2).Transactions.Span[..^1]) }, Of(3));
        await FinishNextAsync();

        Assert.Equal(["0:0+2 the batch has 79 bytes", "1:0+1 final", "1:0+1 Unspecified", "OK"], await ReadAllAsync(call));
    }

    [Fact]
    public async Task A_batch_that_is_too_large_ends_the_stream_after_the_results_of_earlier_ones()
    {
        using Call call = await OpenAsync();
        await SendAllAsync(call, Of(1), Of(new long[1_601]));
        await FinishNextAsync(TransferOutcome.Applied);

        Assert.Equal(["0:0+1 Applied", "0:0+1 final", "1:0+0 the message is too large", "ResourceExhausted"],
            (await ReadAllAsync(call)).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task An_old_stream_ends_after_the_results_of_what_it_took_and_its_client_can_open_a_new_one()
    {
        using Call call = await OpenAsync(new EndpointSettings { StreamAgeMax = TimeSpan.Zero }, ordersNonces: true);
        await SendAllAsync(call, Of(1), Of(2));
        await FinishNextAsync(TransferOutcome.Applied);

        Assert.Equal(
            ["0:0+1 Applied", "0:0+1 final", "1:0+0 the stream has reached its greatest age, so that streams even out over the nodes",
                "Unavailable"],
            (await ReadAllAsync(call)).Order(StringComparer.Ordinal));
        // The old connection is closing, so a call that is opened on it just now may fail too.
        using GrpcClient reconnected = new(_node!.GrpcPort!.Value);
        using Call next = reconnected.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        await SendAllAsync(next, Of(2));
        await FinishNextAsync(TransferOutcome.Applied);
        Assert.Contains("0:0+1 Applied", await ReadAllAsync(next), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(false, true, false)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public async Task A_stream_never_gets_too_old_where_sending_again_can_pay_twice_without_a_set_age_or_for_a_load_driver(
        bool ordersNonces, bool hasAge, bool isDriver)
    {
        using Call call = await OpenAsync(new EndpointSettings { StreamAgeMax = hasAge ? TimeSpan.Zero : null }, ordersNonces);
        Batch first = Of(1);
        if (isDriver)
            first.Due = Google.Protobuf.ByteString.CopyFrom(new byte[sizeof(long)]);
        await SendAllAsync(call, first, Of(2));
        await FinishNextAsync(TransferOutcome.Applied);
        await FinishNextAsync(TransferOutcome.Applied);

        Assert.Equal("OK", (await ReadAllAsync(call))[^1]);
    }

    [Fact]
    public async Task Transfers_without_room_wait_for_it()
    {
        using Call call = await OpenAsync();
        await SendAllAsync(call, Of(1, 2, 3, 4, 5));
        await FinishNextAsync();
        await FinishNextAsync();

        Assert.Equal(["0:0+3 final", "0:0+3 Unspecified", "0:3+2 final", "0:3+2 Unspecified", "OK"], await ReadAllAsync(call));
    }

    [Fact]
    public async Task Transfers_that_find_no_room_in_time_are_refused_and_a_stop_is_never_taken_for_success()
    {
        using Call call = await OpenAsync(new EndpointSettings { SubmissionTimeout = TimeSpan.Zero });
        await SendAllAsync(call, Of(1, 2, 3, 4, 5));

        Assert.True(await call.ResponseStream.MoveNext());
        Assert.Equal("0:3+2 the node holds as many transactions as it may", TextOf(call.ResponseStream.Current.Results.Single()));
        await _node!.DisposeAsync();
        Assert.Equal(["Unavailable"], await ReadAllAsync(call));
    }

    [Fact]
    public async Task With_ordered_nonces_nothing_overtakes_a_refused_transfer_until_it_comes_again()
    {
        using Call call = await OpenAsync(new EndpointSettings { SubmissionTimeout = TimeSpan.Zero }, ordersNonces: true);
        await call.RequestStream.WriteAsync(Of(1, 1, 1, 1));
        Assert.True(await call.ResponseStream.MoveNext());
        Assert.Contains("in their order", call.ResponseStream.Current.Results.Single().Refused.Expected, StringComparison.Ordinal);
        await FinishNextAsync();

        // The second batch has a new transfer, then the refused one, and then the new one again.
        await SendAllAsync(call, WithNonces(100, 3, 100));
        await FinishNextAsync();

        Assert.Equal(["1:0+1 the stream has refused an earlier transaction, which this one would overtake", "1:1+2 Unspecified",
            "1:1+2 final", "OK"], (await ReadAllAsync(call)).Where(text => text[0] != '0').Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(true, "ordered", "send it again")]
    [InlineData(false, "any", "can pay twice")]
    public async Task A_node_that_stops_advises_sending_again_only_with_ordered_nonces(bool ordersNonces, string rule, string advice)
    {
        using Call call = await OpenAsync(ordersNonces: ordersNonces);
        Assert.Equal(rule, (await call.ResponseHeadersAsync).GetValue("aurigraph-nonces"));
        Task<bool> reading = call.ResponseStream.MoveNext();

        await _node!.DisposeAsync();

        RpcException ended = await Assert.ThrowsAsync<RpcException>(() => reading);
        Assert.Contains(advice, ended.Status.Detail, StringComparison.Ordinal);
        Assert.Equal(ordersNonces, ended.Status.Detail.Contains("again", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_stream_beyond_the_memory_is_refused_while_single_calls_and_the_other_streams_go_on()
    {
        using Call first = await OpenAsync(memory: new CallMemory((2 * StreamMemory.IdleBytes) - 1, transactions: 0));
        await first.ResponseHeadersAsync;

        using Call second = _client!.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        Assert.Equal(["ResourceExhausted"], await ReadAllAsync(second));
        await _client.Calls.SubmitAsync(GrpcClient.Transfer(1), deadline: GrpcClient.Deadline);
        await SendAllAsync(first, Of(1));
        await FinishNextAsync(TransferOutcome.Applied);

        List<BatchResult> results = await first.ResponseStream.ReadAllAsync().SelectMany(message => message.Results).ToListAsync();
        Assert.Equal((Outcome.Applied, 20UL), (results[^1].Executed.Outcome, results[^1].Executed.LogIndex));
        using Call third = _client.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        await SendAllAsync(third);
        Assert.Equal(["OK"], await ReadAllAsync(third));
    }

    [Fact]
    public async Task Nearly_idle_streams_of_both_kinds_fit_where_only_seven_busy_ones_would_even_after_a_large_batch()
    {
        using Call first = await OpenAsync(memory: new CallMemory(7 * CallMemory.BatchStreamBytes, transactions: 0));
        List<IDisposable> open = [];
        for (ulong i = 0; i < 49; i++)
        {
            Call batches = _client!.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
            AsyncDuplexStreamingCall<SubmitRequest, SubmitResult> singles = _client.Calls.SubmitStream(deadline: GrpcClient.Deadline);
            open.AddRange([batches, singles]);

            await batches.RequestStream.WriteAsync(Of([.. Enumerable.Repeat(NoAccount, 1_500)]));
            await singles.RequestStream.WriteAsync(GrpcClient.Transfer(i));

            Assert.True(await batches.ResponseStream.MoveNext() && await singles.ResponseStream.MoveNext());
            Assert.Equal("0:0+1500 an account is out of range", TextOf(batches.ResponseStream.Current.Results.Single()));
            Assert.Equal(i, singles.ResponseStream.Current.Admitted.Nonce);
        }
        open.ForEach(call => call.Dispose());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)] // More than the node has room for, so the stream waits while the next batches arrive.
    public async Task Batches_beyond_the_memory_are_discarded_and_the_stream_ends_after_the_results_of_what_it_took(int taken)
    {
        CallMemory memory = new(2 * StreamMemory.IdleBytes, transactions: 0);
        using Call call = await OpenAsync(memory: memory);
        await call.RequestStream.WriteAsync(Of(new long[taken]));
        await _submitted.Reader.WaitToReadAsync().AsTask().WaitAsync(Patience);

        // Several windows of HTTP/2, so this returns only if the node discards them.
        await SendAllAsync(call, [.. Enumerable.Repeat(Of(new long[1_500]), 5)]);
        for (int finished = 0; finished < taken; finished += 3)
            await FinishNextAsync();

        List<string> results = await ReadAllAsync(call);
        Assert.Contains("1:0+0 the node has no memory for this message, and has taken neither it nor later ones", results,
            StringComparer.Ordinal);
        Assert.Contains($"0:{taken - 1}+1 final", results, StringComparer.Ordinal);
        Assert.Equal(("ResourceExhausted", 0), (results[^1], _submitted.Reader.Count));
        Assert.True(memory.TryOpenStream(2 * StreamMemory.IdleBytes), "The stream has not given all of its memory back.");
    }

    [Fact]
    public async Task A_node_that_reaches_no_leader_refuses_batches_and_single_calls()
    {
        _isCutOff = true;
        using Call call = await OpenAsync();
        await SendAllAsync(call, Of(1, 2));

        Assert.Equal(["0:0+2 the node cannot reach a leader", "OK"], await ReadAllAsync(call));
        RpcException refused =
            await Assert.ThrowsAsync<RpcException>(() => _client!.Calls.SubmitAsync(GrpcClient.Transfer(1)).ResponseAsync);
        Assert.Equal((StatusCode.Unavailable, "unreachable"), (refused.StatusCode, refused.Trailers.GetValue("aurigraph-reason")));
    }

    [Fact]
    public async Task Streams_that_compete_for_room_are_never_refused()
    {
        using Call first = await OpenAsync();
        Call[] calls = [.. Enumerable.Range(0, 8).Select(_ => _client!.Calls.SubmitBatches(deadline: GrpcClient.Deadline))];
        await Task.WhenAll(calls.Select(call => SendAllAsync(call, Of(new long[30]))));
        for (int groups = 0; groups < 80; groups++)
            await FinishNextAsync();

        Assert.All(await Task.WhenAll(calls.Select(ReadAllAsync)),
            read => Assert.Equal(10, read.Count(text => text.EndsWith("+3 final", StringComparison.Ordinal))));
    }

    [Fact]
    public async Task A_stream_needs_the_token()
    {
        using Call call = await OpenAsync(new EndpointSettings { Token = "0123456789abcdef" });

        Assert.Equal(["Unauthenticated"], await ReadAllAsync(call));
    }

    [Fact]
    public async Task Streams_that_are_held_back_do_not_stop_other_calls_of_their_connection()
    {
        using Call first = await OpenAsync();
        Call[] held = [.. Enumerable.Range(0, 40).Select(_ => _client!.Calls.SubmitBatches(deadline: GrpcClient.Deadline))];
        foreach (Call call in held)
            await SendAllAsync(call, Of(new long[4]), Of(new long[1_500]));

        Transaction admitted = await _client!.Calls.SubmitAsync(GrpcClient.Transfer(1), deadline: GrpcClient.Deadline);

        Assert.Equal(TransactionState.Pending, admitted.Status);
        Array.ForEach(held, call => call.Dispose());
    }

    private static Batch Of(params long[] payers) => BatchOf([.. payers.Select((payer, i) => (payer, (ulong)i))]);

    private static Batch WithNonces(params ulong[] nonces) => BatchOf([.. nonces.Select(nonce => (1L, nonce))]);

    private static Batch BatchOf((long Payer, ulong Nonce)[] transfers)
    {
        byte[] content = new byte[transfers.Length * Size];
        for (int i = 0; i < transfers.Length; i++)
            new Node.Transactions.Transfer(transfers[i].Payer, 8, 1, transfers[i].Nonce).Write(content.AsSpan(i * Size, Size));
        return new Batch { Transactions = ByteString.CopyFrom(content) };
    }

    private static async Task SendAllAsync(Call call, params Batch[] batches)
    {
        foreach (Batch batch in batches)
            await call.RequestStream.WriteAsync(batch);
        await call.RequestStream.CompleteAsync();
    }

    private static string TextOf(BatchResult result) => $"{result.Batch}:{result.First}+{result.Count} "
        + (result.Finalized ? "final" : result.Refused?.Error ?? result.Executed.Outcome.ToString());

    /// <summary>All results, and last the status of the call.</summary>
    private static async Task<List<string>> ReadAllAsync(Call call)
    {
        List<string> read = [];
        Exception? failure = await Record.ExceptionAsync(async () =>
        {
            await foreach (BatchResults results in call.ResponseStream.ReadAllAsync())
                read.AddRange(results.Results.Select(TextOf));
        });
        return [.. read, failure is null ? "OK" : Assert.IsType<RpcException>(failure).StatusCode.ToString()];
    }

    private async Task<Call> OpenAsync(
        EndpointSettings? settings = null, bool ordersNonces = false, CallMemory? memory = null)
    {
        NodeEntrance entrance = new(Self, _gate, group => _submitted.Writer.TryWrite(group), () => true, MonotonicClock.Instance)
        {
            Calls = memory ?? CallMemory.Unlimited(),
            IsCutOff = () => _isCutOff,
        };
        FakeNodeView view = new(Self) { Entrance = entrance };
        view.Identity = view.Identity with { OrdersNonces = ordersNonces };
        settings ??= new EndpointSettings { SubmissionTimeout = Patience };
        _node = await NodeEndpoints.StartAsync(view, settings with { GrpcPort = 0, HeaderTimeout = Patience, CloseTimeout = Patience });
        _client = new GrpcClient(_node.GrpcPort!.Value);
        return _client.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
    }

    private async Task FinishNextAsync(params TransferOutcome[] outcomes)
    {
        TransactionGroup group = await _submitted.Reader.ReadAsync().AsTask().WaitAsync(Patience);
        _gate.On(new BatchFinal(Self, new OriginBatch([group], group.Count, group.Content.Length), default));
        TransferResult[] results = Array.ConvertAll(outcomes, outcome => new TransferResult(outcome));
        ((IOutcomeReader)group.Submitter!).OnExecuted(0, group.Count, results, new LogIndex(20));
    }
}
