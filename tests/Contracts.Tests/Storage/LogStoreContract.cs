using Akka.Actor;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>The contract of every log store, simulated or real.</summary>
public abstract class LogStoreContract
{
    private readonly Completions _answers = new();

    /// <summary>The open store.</summary>
    protected abstract ILogStore Store { get; }

    /// <summary>Whether bodies have real content.</summary>
    protected virtual bool KeepsContent => true;

    /// <summary>Closes the store and opens it again.</summary>
    protected abstract void Restart();

    /// <summary>Runs pending work.</summary>
    protected virtual void Run()
    {
    }

    [Fact]
    public void A_new_log_is_empty()
    {
        RecoveredLog found = Store.Recover();
        Assert.Equal(0, found.Incarnation);
        Assert.Null(found.State);
        Assert.Empty(found.Bodies);
    }

    [Fact]
    public void A_raised_incarnation_survives_a_restart()
    {
        Ask((to, done) => Store.RaiseIncarnation(7, to, done));
        Restart();
        Assert.Equal(7, Store.Recover().Incarnation);
        Assert.Null(Store.Recover().State);
    }

    [Fact]
    public void A_disk_generation_survives_a_restart_with_the_known_cluster_state()
    {
        var diskGeneration = new DiskGeneration(77, [new Founder(NodeId.Validator(1), 5), new Founder(NodeId.Validator(2), 6)], StartedAt: 9);
        Ask((to, done) => Store.SaveDiskGeneration(diskGeneration, to, done));
        Restart();
        Assert.Equal((77, 9), (Store.DiskGeneration.Number, Store.DiskGeneration.StartedAt));
        Assert.Equal(diskGeneration.Founders!, Store.DiskGeneration.Founders!);
    }

    [Fact]
    public void The_state_of_the_protocol_alone_survives_a_restart()
    {
        Append(GivenLog.Write(GivenLog.State(3)));
        Append(GivenLog.Write(GivenLog.State(5, 2)));
        Restart();
        Assert.Equal(GivenLog.State(5, 2), Store.Recover().State!.ProtocolState);
        Assert.Empty(Store.Recover().State!.Entries);
    }

    [Fact]
    public void A_write_without_state_of_the_protocol_keeps_the_last_one()
    {
        Append(GivenLog.Write(GivenLog.State(3)));
        Append(GivenLog.Write(null, GivenLog.Nothing(3, 1)));
        Restart();
        Assert.Equal(GivenLog.State(3), Store.Recover().State!.ProtocolState);
    }

    [Fact]
    public void Entries_of_every_kind_survive_a_restart()
    {
        Body(1);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.Batch(1, 2, 1), GivenLog.Operation(1, 3),
            GivenLog.Change(2, 4)));
        Restart();
        AssertEntries(GivenLog.Nothing(1, 1), GivenLog.Batch(1, 2, 1), GivenLog.Operation(1, 3), GivenLog.Change(2, 4));
    }

    [Fact]
    public void Entries_replace_the_log_from_their_first_index_on()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.Nothing(1, 2), GivenLog.Nothing(1, 3)));
        Append(GivenLog.Write(null, GivenLog.Nothing(2, 2)));
        AssertEntries(GivenLog.Nothing(1, 1), GivenLog.Nothing(2, 2));
        Restart();
        AssertEntries(GivenLog.Nothing(1, 1), GivenLog.Nothing(2, 2));
    }

    [Fact]
    public void A_snapshot_replaces_the_whole_log()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.Nothing(1, 2)));
        Append(GivenLog.Restore(GivenLog.Mark(10), GivenLog.Nothing(2, 11)));
        Restart();
        AssertEntries(GivenLog.Nothing(2, 11));
        Assert.Equal(GivenLog.Mark(10).TraceHash, Store.Recover().State!.LogBegin!.TraceHash);
        Append(GivenLog.Write(null, GivenLog.Nothing(3, 11), GivenLog.Nothing(3, 12)));
        Restart();
        AssertEntries(GivenLog.Nothing(3, 11), GivenLog.Nothing(3, 12));
    }

    [Fact]
    public void A_compacted_log_begins_after_the_mark()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.Nothing(1, 2), GivenLog.Nothing(1, 3)));
        Store.Compact(GivenLog.Mark(2));
        Append(GivenLog.Write(GivenLog.State(2)));
        Restart();
        AssertEntries(GivenLog.Nothing(1, 3));
        Assert.Equal(GivenLog.Mark(2).TraceHash, Store.Recover().State!.LogBegin!.TraceHash);
    }

    [Fact]
    public void A_write_after_a_compaction_keeps_only_entries_beyond_the_mark()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.Nothing(1, 2)));
        Store.Compact(GivenLog.Mark(4));
        Append(GivenLog.Write(null, GivenLog.Nothing(1, 3), GivenLog.Nothing(1, 4), GivenLog.Nothing(1, 5)));
        Restart();
        AssertEntries(GivenLog.Nothing(1, 5));
    }

    [Fact]
    public void Bodies_that_no_entry_names_are_reported_in_order_of_their_ID()
    {
        Body(2);
        Body(1);
        Restart();
        Assert.Equal([GivenLog.Body(1).Reference.Id, GivenLog.Body(2).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
        Assert.Equal(GivenLog.Body(1).Reference.TraceHash, Store.Recover().Bodies.First().TraceHash);
        Assert.Null(Store.Recover().State);
    }

    [Fact]
    public void A_body_that_an_entry_names_is_not_reported()
    {
        Body(1);
        Body(2);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1)));
        Restart();
        Assert.Equal([GivenLog.Body(2).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
    }

    [Fact]
    public void The_body_of_an_entry_that_was_replaced_is_reported_again()
    {
        Body(1);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1)));
        Append(GivenLog.Write(null, GivenLog.Nothing(2, 1)));
        Restart();
        Assert.Equal([GivenLog.Body(1).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
    }

    [Fact]
    public void The_bodies_of_a_log_that_a_snapshot_replaced_are_reported_again()
    {
        Body(1);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1)));
        Append(GivenLog.Restore(GivenLog.Mark(5)));
        Restart();
        Assert.Equal([GivenLog.Body(1).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
    }

    [Fact]
    public void The_bodies_of_compacted_entries_are_gone()
    {
        Body(1);
        Body(2);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1), GivenLog.Batch(1, 2, 2)));
        Store.Compact(GivenLog.Mark(1));
        Append(GivenLog.Write(null, GivenLog.Nothing(2, 2)));
        Restart();
        Assert.Equal([GivenLog.Body(2).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
    }

    [Fact]
    public void A_dropped_body_is_gone()
    {
        Body(1);
        Body(2);
        Store.DropBody(GivenLog.Body(1).Reference.Id);
        Append(GivenLog.Write(GivenLog.State(1)));
        Restart();
        Assert.Equal([GivenLog.Body(2).Reference.Id], Store.Recover().Bodies.Select(b => b.Id));
    }

    [Fact]
    public void A_body_can_be_read_back_before_and_after_a_restart()
    {
        Body(1);
        AssertBody(ReadBack(1), 1);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1)));
        Restart();
        AssertBody(ReadBack(1), 1);
    }

    [Fact]
    public void Bodies_of_consecutive_entries_are_read_together()
    {
        foreach (int sequence in new[] { 1, 2, 3 })
            Body(sequence);
        BatchReference[] references = [.. new[] { 1, 2, 3 }.Select(s => GivenLog.Body(s).Reference)];
        IReadOnlyList<BatchBody> read = Read(references);
        Assert.Equal(3, read.Count);
        for (int sequence = 1; sequence <= 3; sequence++)
            AssertBody(read[sequence - 1], sequence);
    }

    [Fact]
    public void A_missing_body_is_left_out_of_the_answer()
    {
        Body(1);
        Body(3);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1), GivenLog.Batch(1, 2, 3)));
        Store.Compact(GivenLog.Mark(1));
        Run();
        Restart();
        AssertBody(Assert.Single(Read([.. new[] { 1, 2, 3 }.Select(s => GivenLog.Body(s).Reference)])), 3);
    }

    [Fact]
    public void A_body_that_is_compacted_after_the_read_was_requested_is_still_read()
    {
        Body(1);
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Batch(1, 1, 1)));
        Store.ReadBodies([GivenLog.Body(1).Reference], _answers, bodies => bodies);
        Store.Compact(GivenLog.Mark(1));
        Run();
        AssertBody(Assert.Single((IReadOnlyList<BatchBody>)_answers.Next()), 1);
    }

    [Fact]
    public void A_body_whose_entry_was_replaced_can_be_read_before_and_after_a_restart()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.BatchWithBody(1, 1, 1)));
        Append(GivenLog.Write(GivenLog.State(2), GivenLog.Nothing(2, 1)));
        AssertBody(ReadBack(1), 1);
        Restart();
        AssertBody(ReadBack(1), 1);
    }

    [Fact]
    public void Bodies_that_entries_carry_are_kept_and_read_only_on_request()
    {
        Append(GivenLog.Write(GivenLog.State(1), GivenLog.Nothing(1, 1), GivenLog.BatchWithBody(1, 2, 1), GivenLog.Batch(1, 3, 9),
            GivenLog.BatchWithBody(1, 4, 2)));
        Restart();
        AssertEntries(GivenLog.Nothing(1, 1), GivenLog.Batch(1, 2, 1), GivenLog.Batch(1, 3, 9), GivenLog.Batch(1, 4, 2));
        Assert.All(Store.Recover().State!.Entries.Skip(1), entry => Assert.True(BatchPayload.LacksBody(entry)));
        AssertBody(ReadBack(1), 1);
        AssertBody(ReadBack(2), 2);
        Assert.Empty(Store.Recover().Bodies);
    }

    [Fact]
    public void Bodies_that_share_the_sync_of_their_entries_are_durable_with_them()
    {
        BatchBody[] bodies = [GivenLog.Body(1), GivenLog.Body(2)];
        DurableWrite write = GivenLog.Write(GivenLog.State(1),
            BatchPayload.WithoutBody(GivenLog.BatchWithBody(1, 1, 1)), BatchPayload.WithoutBody(GivenLog.BatchWithBody(1, 2, 2)));
        Ask((to, done) => Store.Append(write, to, done, bodies));
        Restart();
        Assert.Equal(2, Store.Recover().State!.Entries.Count);
        AssertBody(ReadBack(1), 1);
        AssertBody(ReadBack(2), 2);
        Assert.Empty(Store.Recover().Bodies);
    }

    [Fact]
    public void Answers_come_in_the_order_of_the_writes()
    {
        object[] tokens = [.. Enumerable.Range(0, 200).Select(_ => new object())];
        for (int i = 0; i < tokens.Length; i++)
        {
            if (i % 2 == 0)
                Store.AppendBody(GivenLog.Body(i + 1, 100 + (i * 37)), _answers, tokens[i]);
            else
                Store.Append(GivenLog.Write(GivenLog.State(i), GivenLog.Nothing(i, (i / 2) + 1)), _answers, tokens[i]);
        }
        Run();
        foreach (object token in tokens)
            Assert.Same(token, _answers.Next());
        Restart();
        Assert.Equal(100, Store.Recover().Bodies.Count);
        Assert.Equal(100, Store.Recover().State!.Entries.Count);
    }

    private void Append(DurableWrite write) => Ask((to, done) => Store.Append(write, to, done));

    private void Body(int sequence) => Ask((to, done) => Store.AppendBody(GivenLog.Body(sequence), to, done));

    private BatchBody ReadBack(int sequence)
    {
        return Assert.Single(Read([GivenLog.Body(sequence).Reference]));
    }

    private IReadOnlyList<BatchBody> Read(IReadOnlyList<BatchReference> references)
    {
        Store.ReadBodies(references, _answers, bodies => bodies);
        Run();
        return (IReadOnlyList<BatchBody>)_answers.Next();
    }

    private void Ask(Action<IActorRef, object> write)
    {
        object token = new();
        write(_answers, token);
        Run();
        Assert.Same(token, _answers.Next());
    }

    private void AssertEntries(params LogEntry[] expected)
    {
        RestoredState state = Store.Recover().State!;
        Assert.Equal(expected.Select(e => (e.Term, e.Index, e.TraceHash, e.Size)),
            state.Entries.Select(e => (e.Term, e.Index, e.TraceHash, e.Size)));
        if (state.Checksums is { } checksums)
            Assert.Equal(expected.Select(e => e.Checksum), checksums);
    }

    private void AssertBody(BatchBody body, int sequence)
    {
        Assert.Equal(GivenLog.Body(sequence).Reference.TraceHash, body.Reference.TraceHash);
        Assert.Equal(1_000, body.Payload.Length);
        if (KeepsContent)
            Assert.True(body.MatchesDigest);
    }
}
