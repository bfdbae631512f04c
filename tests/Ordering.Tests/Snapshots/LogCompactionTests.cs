using Aurigraph.Consensus;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Snapshots;

public sealed class LogCompactionTests
{
    private const int Kept = 8;
    private static readonly LogIndex Nobody = new(long.MaxValue);

    private readonly IOrderingCore _core = SoleVoter.Create();
    private readonly LogCompaction _compaction;

    public LogCompactionTests()
    {
        _compaction = new LogCompaction(_core, Kept, catchUpEntries: 60);
        while (_core.LastIndex < new LogIndex(100))
            _core.Propose(null);
        _core.Settle();
    }

    [Fact]
    public void The_log_keeps_some_entries_behind_the_durable_state() =>
        Assert.Equal(new LogIndex(60 - Kept), UpTo(new LogIndex(60), Nobody));

    [Fact]
    public void The_log_keeps_what_another_node_still_needs() =>
        Assert.Equal(new LogIndex(79), UpTo(new LogIndex(100), needed: new LogIndex(80)));

    [Fact]
    public void The_log_does_not_wait_for_a_node_that_lags_too_far() =>
        Assert.Equal(new LogIndex(100 - (4 * Kept) - 1), UpTo(new LogIndex(100), needed: new LogIndex(1)));

    [Fact]
    public void Entries_that_are_not_applied_stay()
    {
        _core.Propose(null);
        Assert.Equal(new LogIndex(100), UpTo(new LogIndex(200), Nobody));
    }

    [Fact]
    public void The_log_is_not_compacted_for_a_few_entries() => Assert.Null(UpTo(new LogIndex(Kept + 2), Nobody));

    [Fact]
    public void The_log_keeps_more_for_a_node_that_catches_up_after_a_snapshot() =>
        Assert.Equal(new LogIndex(49), UpTo(new LogIndex(100), needed: new LogIndex(50), followsSnapshot: true));

    [Fact]
    public void Nothing_is_kept_for_a_node_that_needs_what_is_gone()
    {
        _core.Compact(new LogIndex(50));
        Assert.Equal(new LogIndex(100 - Kept), UpTo(new LogIndex(100), needed: new LogIndex(50)));
    }

    [Fact]
    public void Nothing_is_kept_for_a_lagging_node_on_a_disk_that_is_nearly_full() =>
        Assert.Equal(new LogIndex(100 - Kept), UpTo(new LogIndex(100), needed: new LogIndex(80), freeDisk: 100_000_000));

    private LogIndex? UpTo(LogIndex stored, LogIndex needed, bool followsSnapshot = false, long freeDisk = 1_000_000_000) =>
        _compaction.UpTo(stored, [new LogClaim(needed, followsSnapshot)], () => freeDisk);
}
