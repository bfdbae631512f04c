using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Ledger;

/// <summary>Logs that pass from one ledger version to the next.</summary>
public sealed class LedgerVersionTests
{
    private const long Floor = 1000;

    private static readonly BatchBody[] Log =
    [
        Batch(Given.B1, 1, 1, 1, 2), Batch(Given.B2, 1, 1, 3), Batch(Given.B1, 2, 1, 2, 4), Batch(Given.B1, 2, 2, 5),
        Batch(Given.B1, Floor + 1, 1, 4, 6), Batch(Given.B1, Floor + 1, 2, 6), Batch(Given.B2, Floor + 1, 1, 4, 7),
    ];

    [Fact]
    public void Only_transfers_of_version_2_are_remembered_also_when_another_origin_leaves_version_1() =>
        Assert.Equal([0, 0, 0, 0, 0, 1, 1], Run(Open(LedgerState.Empty), Log.Length));

    [Fact]
    public void A_node_reaches_the_same_state_from_every_checkpoint()
    {
        LedgerBook whole = Open(LedgerState.Empty);
        List<int> skipped = Run(whole, Log.Length);
        Assert.All(Enumerable.Range(1, Log.Length - 1), checkpoint =>
        {
            LedgerBook before = Open(LedgerState.Empty);
            Run(before, checkpoint);
            LedgerBook after = Open(LedgerStateCodec.Read(LedgerStateCodec.Write(before.State())));
            Assert.Equal(skipped[checkpoint..], Run(after, Log.Length));
            Assert.Equal(LedgerStateCodec.Write(whole.State()), LedgerStateCodec.Write(after.State()));
        });
    }

    [Fact]
    public void Nodes_with_different_hashes_and_memories_agree_from_the_first_batch_of_version_2_on()
    {
        LedgerBook sound = Open(LedgerState.Empty);
        Run(sound, 4);
        var reader = new TransferReader(Log[4].Payload.Content.Span, SizeIn(Log[4]));
        Assert.True(reader.TryRead(out Transfer next));
        LedgerBook other = Open(sound.State() with { Hash = 12345, Recent = [next] });

        Assert.Equal(Run(sound, 5), Run(other, 5));
        Assert.Equal(LedgerStateCodec.Write(sound.State()), LedgerStateCodec.Write(other.State()));
    }

    [Fact]
    public void A_log_of_version_2_has_the_hash_that_it_has_in_a_simulation()
    {
        LedgerBook live = Open(LedgerState.Empty);
        var simulated = new LedgerBook(Given.V1, LedgerState.Empty);
        for (int i = 1; i <= 3; i++)
        {
            live.Apply(new LogIndex(i), Given.Reference(Given.B1, 1, Floor + i));
            simulated.Apply(new LogIndex(i), Given.Reference(Given.B1, 1, i));
        }
        Assert.Equal(simulated.Hash, live.Hash);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Batches_of_one_size_with_other_content_give_other_hashes_only_after_the_switch(bool hasSwitched)
    {
        ulong HashAfter(ulong nonce)
        {
            LedgerBook book = Open(LedgerState.Empty);
            if (hasSwitched)
                Switch(book);
            book = Open(LedgerStateCodec.Read(LedgerStateCodec.Write(book.State())));
            book.Apply(book.Applied.Next, Batch(Given.B1, Floor + 1, 1, nonce).Reference);
            return book.Hash;
        }

        Assert.Equal(hasSwitched, HashAfter(1) != HashAfter(2));
    }

    [Fact]
    public void The_switch_leaves_the_hash_as_it_is_also_when_it_is_in_the_log_twice()
    {
        LedgerBook book = Open(LedgerState.Empty);
        Run(book, 5);
        ulong before = book.Hash;

        Switch(book);
        Switch(book);

        Assert.Equal((before, true), (book.Hash, book.CoversContent));
    }

    [Fact]
    public void An_origin_that_leaves_version_1_after_the_switch_does_not_make_the_hash_forget_content()
    {
        ulong HashAfter(ulong nonce)
        {
            LedgerBook book = Open(LedgerState.Empty);
            Run(book, 4);
            Switch(book);
            book.Apply(book.Applied.Next, Batch(Given.B1, Floor + 1, 1, nonce).Reference);
            book.Apply(book.Applied.Next, Log[^1].Reference);
            return book.Hash;
        }

        Assert.NotEqual(HashAfter(1), HashAfter(2));
    }

    [Fact]
    public void Hashes_that_version_1_has_left_different_are_no_sign_of_another_history()
    {
        LedgerBook sound = Open(LedgerState.Empty);
        Run(sound, 4);
        Assert.False(sound.Point(null).Contradicts(Open(sound.State() with { Hash = 12345 }).Point(null)));

        Run(sound, 5);
        Assert.True(sound.Point(null).Contradicts(Open(sound.State() with { Hash = 12345 }).Point(null)));
    }

    private static void Switch(LedgerBook book) =>
        book.Apply(new LogEntry(new Term(1), book.Applied.Next, new OperationPayload(LedgerSwitch.Operation)));

    private static LedgerBook Open(LedgerState state) => new(Given.V1, state, incarnationFloor: Floor);

    /// <summary>Applies the log up to an index. Returns how many transfers of each batch were skipped.</summary>
    private static List<int> Run(LedgerBook book, int last)
    {
        List<int> skipped = [];
        foreach (BatchBody body in Log[(int)book.Applied.Value..last])
        {
            var execution = new Execution(body, SizeIn(body));
            book.Prepare(execution);
            book.Apply(book.Applied.Next, body.Reference);
            skipped.Add(execution.Repeated);
        }
        return skipped;
    }

    private static int SizeIn(BatchBody body) => (int)(body.Reference.Bytes / body.Reference.Count);

    private static BatchBody Batch(NodeId origin, long incarnation, long sequence, params ulong[] nonces)
    {
        Payload payload = Given.RealBody(sequence, nonces).Payload;
        var id = new BatchId(origin, incarnation, sequence);
        return new BatchBody(new BatchReference(id, BatchDigest.Of(payload.Content.Span), nonces.Length, payload.Content.Length), payload);
    }
}
