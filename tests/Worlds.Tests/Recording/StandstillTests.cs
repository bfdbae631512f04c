using Aurigraph.Measurement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Tests.Recording;

/// <summary>Tells outages from a slow pace, whatever the outages do to the median finality.</summary>
public sealed class StandstillTests
{
    private static readonly NodeId Near = new(NodeRole.Business, 1), Far = new(NodeRole.Business, 2);

    private readonly StandstillRecorder _standstills = new(Duration.FromMilliseconds(50));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_long_outage_that_most_batches_wait_for_hides_neither_itself_nor_a_short_one(bool hasFaults)
    {
        Carry(from: 0, to: 1_000);
        Stand(from: 1_000, to: 31_000, hasFaults);
        Carry(from: 31_000, to: 32_000);
        Stand(from: 32_000, to: 32_400, hasFaults);

        Assert.Equal([new(1_000, 31_000), new StandstillSpan(32_000, 32_400)], _standstills.Spans(At(33_000)));
    }

    [Fact]
    public void An_outage_counts_even_if_no_batch_escapes_it()
    {
        Stand(from: 0, to: 30_000, hasFault: true);

        Assert.Equal([new StandstillSpan(0, 30_000)], _standstills.Spans(At(30_000)));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void A_backlog_excuses_a_pause_unless_it_has_a_fault_in_it(bool hasFault, int standstills)
    {
        Carry(from: 0, to: 100);
        _standstills.OnWork(waits: true, At(100));
        for (int now = 110; now <= 9_000; now += 10)
            Final(Near, due: Math.Max(100, now - 2_000), now);
        if (hasFault)
            _standstills.OnDisruption(At(9_100));
        Final(Near, due: 7_000, now: 9_500);

        Assert.Equal(standstills, _standstills.Spans(At(9_500)).Count);
    }

    [Fact]
    public void The_few_transactions_of_a_distant_node_cause_no_standstill()
    {
        Carry(from: 0, to: 1_000);
        for (int due = 2_000; due < 6_000; due += 1_000)
        {
            _standstills.OnWork(waits: true, At(due));
            Final(Far, due, due + 300);
            _standstills.OnWork(waits: false, At(due + 300));
        }

        Assert.Empty(_standstills.Spans(At(6_000)));
    }

    [Fact]
    public void A_batch_of_a_dead_node_that_becomes_final_is_an_internal_error()
    {
        var transactions = new TransactionRecorder(new RunWindow(At(0), At(1_000)), _standstills);
        var batch = new OriginBatch([new TransactionGroup([0, 0])], 2, 500);
        transactions.OnAdmitted(Far, 5, At(1));
        transactions.OnAdmitted(Near, 2, At(1));
        transactions.OnDied(Near, At(2));

        Assert.Throws<InvariantException>(() => transactions.OnFinal(Near, batch, default, At(3)));
    }

    private static VirtualTime At(int milliseconds) => VirtualTime.Zero + Duration.FromMilliseconds(milliseconds);

    private void Final(NodeId node, int due, int now) => _standstills.OnFinal(node, At(due), At(due), At(now));

    /// <summary>A batch every 10 ms, which takes as long.</summary>
    private void Carry(int from, int to)
    {
        _standstills.OnWork(waits: true, At(from));
        for (int due = from; due < to; due += 10)
            Final(Near, due, due + 10);
        _standstills.OnWork(waits: false, At(to));
    }

    /// <summary>A batch every 10 ms. All become final at the end.</summary>
    private void Stand(int from, int to, bool hasFault)
    {
        _standstills.OnWork(waits: true, At(from));
        if (hasFault)
            _standstills.OnDisruption(At(to - 1));
        for (int due = from; due < to; due += 10)
            Final(Near, due, to);
        _standstills.OnWork(waits: false, At(to));
    }
}
