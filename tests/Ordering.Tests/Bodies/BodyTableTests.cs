using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Ordering.Tests.Bodies;

public sealed class BodyTableTests
{
    private readonly CountedMemory _memory = new();
    private readonly BodyTable _table;
    private VirtualTime _now;

    public BodyTableTests() => _table = new BodyTable(_memory);

    [Fact]
    public void A_body_is_charged_once_and_released_once()
    {
        BatchReference reference = Given.Reference(Given.B1, 1);
        Assert.NotNull(Take(reference));
        Assert.Null(Take(reference));
        Assert.Equal(1000, _memory.Held);
        _table.Release(reference.Id);
        _table.Release(reference.Id);
        Assert.Equal(0, _memory.Held);
    }

    [Fact]
    public void A_durable_body_is_not_accepted_again()
    {
        BatchReference reference = Given.Reference(Given.B1, 1);
        _table.MarkDurable(reference.Id);
        Assert.Null(Take(reference));
        Assert.Equal(0, _memory.Held);
    }

    [Fact]
    public void A_body_is_refused_without_memory_and_accepted_later()
    {
        _memory.IsFull = true;
        BatchReference reference = Given.Reference(Given.B1, 1);
        Assert.Null(Take(reference));
        Assert.Null(_table.Find(reference.Id));
        Assert.True(_table.NeedsPull(reference.Id));
        _memory.IsFull = false;
        Assert.NotNull(Take(reference));
    }

    [Fact]
    public void Only_a_pulled_body_pushes_others_out_of_a_full_memory_and_only_durable_ones()
    {
        (BatchReference durable, BatchReference unwritten) = (Given.Reference(Given.B1, 1), Given.Reference(Given.B1, 2));
        Take(durable);
        Take(unwritten);
        _table.MarkDurable(durable.Id);
        _memory.IsFull = true;

        Take(Given.Reference(Given.B1, 3));
        Assert.NotNull(_table.Find(durable.Id));
        _table.Take(Given.Body(Given.Reference(Given.B2, 1)), pulled: true, _now);

        Assert.Null(_table.Find(durable.Id));
        Assert.True(_table.HasBody(durable.Id));
        Assert.NotNull(_table.Find(unwritten.Id));
        Assert.Equal(1000, _memory.Held);
    }

    [Fact]
    public void An_origin_that_pushed_a_later_body_has_skipped_the_earlier_ones()
    {
        Take(Given.Reference(Given.B1, 3));
        Assert.True(_table.NeedsPull(Given.Reference(Given.B1, 2).Id));
        Assert.False(_table.NeedsPull(Given.Reference(Given.B1, 4).Id));
        Assert.False(_table.NeedsPull(Given.Reference(Given.B2, 2).Id));
    }

    [Fact]
    public void A_skip_notice_does_not_cover_earlier_bodies_still_in_flight()
    {
        _table.Skipped(Given.Reference(Given.B1, 6).Id);
        _table.Skipped(Given.Reference(Given.B1, 7).Id);
        Assert.Equal([false, true, true, false], new long[] { 5, 6, 7, 8 }.Select(s =>
            _table.NeedsPull(Given.Reference(Given.B1, s).Id)));
    }

    [Fact]
    public void A_pulled_body_does_not_tell_what_its_origin_pushed()
    {
        _table.Take(Given.Body(Given.Reference(Given.B1, 3)), pulled: true, _now);
        Assert.False(_table.NeedsPull(Given.Reference(Given.B1, 2).Id));
    }

    [Fact]
    public void Only_old_ready_bodies_that_no_entry_names_expire()
    {
        HeldBody named = Take(Given.Reference(Given.B1, 1))!;
        HeldBody orphan = Take(Given.Reference(Given.B1, 2))!;
        Take(Given.Reference(Given.B1, 3));
        named.IsReady = orphan.IsReady = true;
        _table.MarkDurable(orphan.Reference.Id);
        _now = new VirtualTime(1000);
        Take(Given.Reference(Given.B1, 4))!.IsReady = true;
        Assert.Equal([orphan.Reference.Id], _table.Expire(new VirtualTime(1000), id => id == named.Reference.Id));
        Assert.False(_table.IsDurable(orphan.Reference.Id));
        Assert.Equal(3000, _memory.Held);
        Assert.Equal(3, _table.HeldCount);
    }

    [Fact]
    public void An_expired_body_is_accepted_again()
    {
        HeldBody orphan = Take(Given.Reference(Given.B1, 1))!;
        orphan.IsReady = true;
        _table.Expire(new VirtualTime(1), _ => false);
        Assert.NotNull(Take(orphan.Reference));
    }

    [Fact]
    public void A_recovered_body_without_an_entry_expires_too()
    {
        BatchReference orphan = Given.Reference(Given.B1, 9);
        BatchReference named = Given.Reference(Given.B1, 8);
        _table.Recovered(orphan.Id, _now);
        _table.Recovered(named.Id, _now);
        Assert.True(_table.IsDurable(orphan.Id));
        Assert.Equal([orphan.Id], _table.Expire(new VirtualTime(1), id => id == named.Id));
        Assert.False(_table.IsDurable(orphan.Id));
        Assert.True(_table.IsDurable(named.Id));
        Assert.Empty(_table.Expire(new VirtualTime(2), _ => false));
    }

    [Fact]
    public void Only_bodies_dropped_before_they_were_applied_count_as_lost()
    {
        BatchReference applied = Given.Reference(Given.B1, 1);
        BatchReference refuted = Given.Reference(Given.B1, 2);
        Take(applied);
        Take(refuted);
        _table.Release(applied.Id);
        Assert.Equal(0, _table.Losses);
        _table.RemoveInvalid(refuted.Id);
        Assert.Equal(1, _table.Losses);
        Assert.Null(_table.Find(refuted.Id));
        Take(Given.Reference(Given.B1, 3))!.IsReady = true;
        _table.Expire(_now + new Duration(1), _ => false);
        Assert.Equal(2, _table.Losses);
    }

    [Fact]
    public void Released_bodies_do_not_pile_up_behind_one_that_is_still_held()
    {
        Take(Given.Reference(Given.B1, 1));
        for (long sequence = 2; sequence <= 1000; sequence++)
        {
            Take(Given.Reference(Given.B1, sequence));
            _table.Release(Given.Reference(Given.B1, sequence).Id);
        }
        Assert.Equal(1, _table.HeldCount);
        Assert.InRange(_table.ArrivalCount, 1, 130);
    }

    [Fact]
    [Trait("Category", "property")]
    public void Memory_is_the_sum_of_the_bodies_held_whatever_happens() =>
        Gen.Select(Gen.Int[0, 3], Gen.Long[1, 8]).Array[0, 60].Sample(steps =>
        {
            var memory = new CountedMemory();
            var table = new BodyTable(memory);
            VirtualTime now = VirtualTime.Zero;
            foreach ((int what, long sequence) in steps)
            {
                now += new Duration(1);
                BatchReference reference = Given.Reference(Given.B1, sequence, bytes: sequence * 10);
                if (what == 0 && table.Take(Given.Body(reference), pulled: false, now) is { } held)
                    held.IsReady = true;
                else if (what == 1)
                    table.Release(reference.Id);
                else if (what == 2)
                    table.MarkDurable(reference.Id);
                else if (what == 3)
                    table.Expire(now - new Duration(5), id => id.Sequence % 2 == 0);
            }
            long sum = Enumerable.Range(1, 8).Sum(s => table.Find(Given.Reference(Given.B1, s).Id) is null ? 0 : s * 10);
            Assert.Equal(sum, memory.Held);
            Assert.Equal(sum, table.HeldBytes);
        });

    private HeldBody? Take(BatchReference reference) => _table.Take(Given.Body(reference), pulled: false, _now);
}
