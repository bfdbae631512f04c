using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class LedgerBacklogTests
{
    private readonly List<LookupGroup> _begun = [];
    private readonly LedgerBacklog _backlog;
    private long _index;

    public LedgerBacklogTests() => _backlog = new LedgerBacklog((_, group) =>
    {
        _begun.Add(group);
        return false;
    });

    private IEnumerable<long> Transactions => _begun.Select(group => group.Transactions);

    [Fact]
    public void The_batches_of_one_commit_are_looked_up_once_and_together()
    {
        Commit(3, 4, 5);
        Assert.False(_backlog.LookAhead());
        _begun[0].IsDone = true;
        for (int i = 0; i < 3; i++)
        {
            Assert.True(_backlog.LookAhead());
            _backlog.Dequeue();
        }
        Assert.Equal([12], Transactions);
    }

    [Fact]
    public void A_large_batch_is_a_group_of_its_own_and_three_groups_are_under_way()
    {
        Commit(1, 1_000, CommittedStream.GroupTransactionsMax - 1, 1, 7);
        _backlog.LookAhead();
        Assert.Equal([1, 1_000, CommittedStream.GroupTransactionsMax], Transactions);
        _backlog.Dequeue();
        _backlog.LookAhead();
        Assert.Equal(7, Transactions.Last());
    }

    [Fact]
    public void Commits_that_lie_far_apart_are_looked_up_apart()
    {
        Commit(2, 3);
        BatchReference late = NextBatch(4);
        _backlog.Enqueue(new BacklogEntry(Given.Carrying(1, _index, late), VirtualTime.Zero + (CommittedStream.GroupSpan * 2L)));
        _backlog.LookAhead();
        Assert.Equal([5, 4], Transactions);
    }

    [Fact]
    public void No_lookup_passes_an_entry_whose_body_is_only_on_disk()
    {
        Commit(2);
        BatchReference stored = NextBatch(3);
        _backlog.Enqueue(new BacklogEntry(Given.Entry(1, _index, stored), default));
        Commit(4);
        _backlog.LookAhead();
        _backlog.Dequeue();
        _backlog.Supply(Given.Body(stored));
        _backlog.LookAhead();
        Assert.Equal([2, 7], Transactions);
    }

    [Fact]
    public void A_lookup_from_before_a_snapshot_does_not_count()
    {
        Commit(2, 3);
        _backlog.LookAhead();
        _backlog.ForgetLookups();
        _backlog.Dequeue();
        _begun[0].IsDone = true;
        Assert.False(_backlog.LookAhead());
        Assert.Equal([5, 3], Transactions);
    }

    private BatchReference NextBatch(int transactions) => new(new BatchId(Given.B1, 1, ++_index), 1, transactions, 1_000);

    private void Commit(params int[] transactions)
    {
        foreach (BatchReference batch in transactions.Select(NextBatch))
            _backlog.Enqueue(new BacklogEntry(Given.Carrying(1, _index, batch), default));
    }
}
