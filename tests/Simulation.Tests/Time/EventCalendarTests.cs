using Aurigraph.Simulation.Time;
using CsCheck;

namespace Aurigraph.Simulation.Tests.Time;

public sealed class EventCalendarTests
{
    // Equal times, crowded buckets, the end of the ring, and times beyond it.
    private static readonly Gen<long> Delay =
        Gen.OneOf(Gen.Long[0, 3], Gen.Long[0, 600], Gen.Long[8_387_000, 8_390_000], Gen.Long[0, 30_000_000]);

    [Fact]
    [Trait("Category", "property")]
    public void Events_leave_in_the_order_of_a_priority_queue() =>
        Gen.Select(Delay.Array[0, 60], Gen.Int[0, 80]).Array[1, 40].Sample(rounds =>
        {
            var calendar = new EventCalendar();
            var expected = new PriorityQueue<long, (long Time, long Sequence)>();
            (long now, long sequence) = (0, 0);
            foreach ((long[] delays, int takes) in rounds)
            {
                foreach (long delay in delays)
                {
                    calendar.Add(now + delay, new Callback(() => { }), ++sequence);
                    expected.Enqueue(sequence, (now + delay, sequence));
                }
                for (int i = 0; i < takes && expected.TryDequeue(out _, out (long, long) next); i++)
                {
                    now = calendar.NextTime;
                    calendar.Take(out long taken);
                    Assert.Equal(next, (now, taken));
                }
                Assert.Equal(expected.Count, calendar.Count);
            }
        });
}
