using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Statuses;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Tests.Intake;

public sealed class SingleSubmissionsTests
{
    private static readonly NodeId Self = NodeId.Business(1);

    private readonly List<TransactionGroup> _submitted = [];
    private readonly ManualClock _clock = new();
    private readonly NodeEntrance _entrance;
    private readonly SingleSubmissions _node;
    private bool _isServing = true;
    private int _wakeUps;

    public SingleSubmissionsTests()
    {
        var gate = new AdmissionGate(Self, 10_000, Duration.FromSeconds(1_000), new SubmitterProbe());
        _entrance = new NodeEntrance(Self, gate, _submitted.Add, () => _isServing, MonotonicClock.Instance)
        {
            Calls = new CallMemory(1_000, 3_000),
        };
        _node = new SingleSubmissions(_entrance,
            new StatusTable(least: 2, most: 6, _clock) { OrdersNonces = true }, verifier: null, (_, _) => _wakeUps++);
    }

    private IOutcomeReader Newest => (IOutcomeReader)_submitted[^1].Submitter!;

    [Fact]
    public void Requests_reach_the_loop_together_in_their_order_and_need_no_second_check()
    {
        string[] ids = [Submit(1), Submit(2), Submit(3)];
        Assert.Equal(1, _wakeUps);
        _node.Run();

        TransactionGroup group = Assert.Single(_submitted);
        Assert.Equal([.. Bytes(1), .. Bytes(2), .. Bytes(3)], group.Content.ToArray());
        Assert.True(group.IsVerified);
        Assert.Equal(ids, ids.Select(id => FakeNodeView.NameOf(_node.Statuses.Find(id)!.Bytes.Span)));
    }

    [Fact]
    public void A_batch_does_not_overtake_transactions_whose_requests_were_answered()
    {
        for (int nonce = 0; nonce < 1_500; nonce++)
            Submit(nonce);

        _entrance.Submit(new TransactionGroup([0], Bytes(1_500), null));
        _node.Run();

        Assert.Equal(Enumerable.Range(0, 1_501).SelectMany(Bytes), _submitted.SelectMany(group => group.Content.ToArray()));
    }

    [Fact]
    public void Streams_take_their_memory_from_the_room_of_transactions()
    {
        Assert.True(_entrance.Calls.TryOpenStream(500));
        Assert.Equal(8_500, _entrance.Reserve(new int[10_001], out _));

        Assert.True(_entrance.Calls.TryResizeStream(-500));
        Assert.Equal(1_500, _entrance.Reserve(new int[10_001], out _));
    }

    [Fact]
    public void A_transaction_that_many_threads_bring_is_submitted_once()
    {
        Parallel.For(0, 8_000, i => Submit(i / 16));
        _node.Run();

        Assert.Equal(500, _submitted.Sum(group => group.Count));
    }

    [Fact]
    public void A_rejected_transaction_may_come_again()
    {
        string id = Submit(1);
        _node.Run();
        Newest.OnRejected(0, 1, RejectionReason.Memory);
        Assert.Equal("REJECTED", _node.Statuses.Find(id)!.Status);

        Assert.Equal("FINALIZED", _node.Statuses.Find(Finalized(1))!.Status);
    }

    [Fact]
    public void A_node_that_doubts_its_ledger_refuses_at_once()
    {
        _isServing = false;

        Assert.Equal("unreachable", _node.Submit(Bytes(1), default).Rejection);
    }

    [Fact]
    public void Statuses_stay_for_their_time_as_far_as_there_is_room_and_the_newest_stay_for_ever()
    {
        string[] ids = [.. Enumerable.Range(0, 8).Select(Finalized)];
        Assert.Equal(ids[2..], ids.Where(id => _node.Statuses.Find(id) is not null));

        _clock.Advance(ProcessBudget.StatusRetention.ToTimeSpan());
        Finalized(8);
        Assert.Equal(ids[7..], ids.Where(id => _node.Statuses.Find(id) is not null));
    }

    [Fact]
    public void A_result_passes_through_Redis_in_the_six_fields_that_every_release_reads()
    {
        string id = Finalized(1);
        TransferResult result = new(TransferOutcome.NonceUsed, EarlierTransfer.Other);
        Newest.OnExecuted(0, 1, [result], new LogIndex(20));

        string text = StatusText.Write(_node.Statuses.Find(id)!, Self);

        Assert.Equal((6, result, "USED"), (text.Split(' ').Length, StatusText.Read(id, text)!.Result, text.Split(' ')[4]));
        Assert.Equal((20, 3), (StatusText.Read(id, text)!.Index.Value, text.Split(' ')[1].Split('/').Length));
    }

    private static byte[] Bytes(int nonce)
    {
        byte[] bytes = new byte[Transfer.MinSize];
        new Transfer(7, 8, 1, (ulong)nonce).Write(bytes);
        return bytes;
    }

    private string Submit(int nonce) => _node.Submit(Bytes(nonce), default).Id!;

    private string Finalized(int nonce)
    {
        string id = Submit(nonce);
        _node.Run();
        Newest.OnFinal(0, 1);
        return id;
    }
}
