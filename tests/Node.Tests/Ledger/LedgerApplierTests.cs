using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Ledger;

/// <summary>The ledger of validator-2. validator-1 leads.</summary>
public sealed class LedgerApplierTests
{
    [Fact]
    public void Entries_are_applied_one_by_one_in_log_order()
    {
        using var node = new NodeBench(Given.Node(Given.V2));
        node.Compute.Holding.Add(ComputeKind.Apply);
        Commit(node, 3);
        Assert.Equal(1, node.Compute.Jobs.Count(j => j.Kind == ComputeKind.Apply));
        Assert.Empty(node.Probe.AppliedEntries);
        for (int i = 0; i < 3; i++)
        {
            node.Compute.Complete(ComputeKind.Apply);
            node.Settle();
        }
        Assert.Equal([1L, 2L, 3L], node.Probe.AppliedEntries.Select(a => a.Index.Value));
    }

    [Fact]
    public void Checkpoints_are_written_in_the_background_and_not_for_every_entry()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { CheckpointInterval = Duration.FromMilliseconds(100) });
        node.Run(150);
        Commit(node, 5);
        Assert.Equal(1, node.State.Count);
        node.Run(101);
        Commit(node, 6);
        Assert.Equal(2, node.State.Count);
        Assert.Equal(new LogIndex(6), node.State.Last!.Applied);
    }

    [Fact]
    public void A_restarted_ledger_continues_after_its_checkpoint()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { CheckpointInterval = Duration.FromMilliseconds(100) });
        node.Run(150);
        Commit(node, 3);
        Assert.Equal(new LogIndex(1), node.State.Last!.Applied);
        ulong hash = node.Probe.AppliedEntries[^1].Hash;
        node.Crash();
        node.Probe.Clear();
        node.Start();
        node.Beat(commit: 3);
        Assert.Equal([2L, 3L], node.Probe.AppliedEntries.Select(a => a.Index.Value));
        Assert.Equal(hash, node.Probe.AppliedEntries[^1].Hash);
    }

    [Fact]
    public void Many_entries_make_a_checkpoint_due_before_its_time()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { StateBuffer = new ByteCount(1L << 40) });
        for (int count = 1_000; count <= 17_000; count += 1_000)
            Commit(node, count);
        Assert.Equal((1, new LogIndex(16_384)), (node.State.Count, node.State.Last?.Applied));
    }

    [Fact]
    public void Whole_checkpoints_wait_for_their_interval_or_their_entries_and_not_for_write_buffers()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with
        {
            StateBuffer = new ByteCount(1),
            CheckpointInterval = Duration.FromMilliseconds(100),
            WholeCheckpointEntries = 10,
        });
        Commit(node, 9);
        Assert.Equal(0, node.State.Count);
        Commit(node, 12);
        Assert.Equal((1, new LogIndex(10)), (node.State.Count, node.State.Last?.Applied));
        node.Run(101);
        Commit(node, 13);
        Assert.Equal((2, new LogIndex(13)), (node.State.Count, node.State.Last?.Applied));
        Assert.Empty(node.Probe.All<ApplyStalled>());
    }

    [Fact]
    public void Applying_stops_while_twice_the_entries_of_a_whole_checkpoint_are_not_durable()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { WholeCheckpointEntries = 10 });
        node.State.Held = [];
        Commit(node, 25);
        Assert.Equal(20, node.Probe.AppliedEntries.Count);
        node.State.Held[0]();
        node.Settle();
        Assert.Equal(25, node.Probe.AppliedEntries.Count);
    }

    [Fact]
    public void A_batch_that_is_already_in_the_state_is_skipped_and_still_credited()
    {
        using var node = new NodeBench(Given.Node(Given.V2), start: false);
        node.State.Last = new LedgerState(LogIndex.Zero, 17, [new OriginMark(Given.B1, 1, 1)]);
        node.Start();
        Commit(node, 1);
        (NodeId _, LogIndex _, BatchReference? _, bool skipped, ulong hash) = Assert.Single(node.Probe.AppliedEntries);
        Assert.True(skipped);
        Assert.Equal(17UL, hash);
        Assert.Equal(0, node.Memory.Held(MemoryAccount.Bodies));
    }

    [Fact]
    public void A_batch_that_does_not_fit_the_write_buffers_starts_a_checkpoint_that_is_not_due_and_waits_for_it()
    {
        using var node = new NodeBench(Given.Node(Given.V2) with { StateBuffer = new ByteCount(10_000) });
        BatchReference small = Given.Reference(Given.B1, 1);
        var large = new BatchReference(new BatchId(Given.B1, 1, 2), 2, 35, 3_500);
        node.Push(small);
        node.Push(large);
        node.Append(0, 2, Given.Entry(1, 1, small), Given.Entry(1, 2, large));
        Assert.Equal([new ApplyStalled(Given.V2, true), new ApplyStalled(Given.V2, false)], node.Probe.All<ApplyStalled>());
        Assert.Equal([1L, 2L], node.Probe.AppliedEntries.Select(a => a.Index.Value));
    }

    /// <summary>Appends and commits entries until the log has the given number of batches of one origin.</summary>
    private static void Commit(NodeBench node, int count)
    {
        int first = node.Log.Entries.Count;
        LogEntry[] entries = [.. Enumerable.Range(first + 1, count - first).Select(i => Given.Entry(1, i, Given.Reference(Given.B1, i)))];
        foreach (LogEntry entry in entries)
            node.Push(((BatchPayload)entry.Payload!).Reference);
        node.Append(first, count, entries);
    }
}
