using Aurigraph.Experiment;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;
using CsCheck;

namespace Aurigraph.Worlds.Tests.Load;

public sealed class ArrivalClockTests
{
    [Theory]
    [InlineData(ArrivalProcess.Constant)]
    [InlineData(ArrivalProcess.Poisson)]
    [Trait("Category", "property")]
    public void Groups_have_the_same_due_times_as_single_arrivals(ArrivalProcess process) =>
        Gen.Select(Gen.Int[0, 2].Select(i => i * 150.0).Array[2, 8], Gen.Int[1, 1_500], Gen.ULong).Sample((rates, spanMs, seed) =>
        {
            LoadStage[] stages = [.. rates.Skip(1).Select((to, i) =>
                new LoadStage(Duration.FromSeconds(i), Duration.FromSeconds(i + 1), new Rate(rates[i]), new Rate(to)))];
            var one = new ArrivalClock(stages, 1, process, 1, new SeededGenerator(seed));
            var other = new ArrivalClock(stages, 1, process, 1, new SeededGenerator(seed));
            (List<long> singly, List<long> grouped) = ([], []);

            for (VirtualTime due = one.Next(); due != VirtualTime.Never; due = one.Next())
                singly.Add(due.Nanoseconds);
            var span = Duration.FromMilliseconds(spanMs);
            for (VirtualTime due = other.Next(); due != VirtualTime.Never; due = other.NextAfter(due + span, grouped))
                grouped.Add(due.Nanoseconds);

            Assert.Equal(singly, grouped);
        });

    [Fact]
    [Trait("Category", "property")]
    public void Skipping_leaves_out_the_arrivals_before_an_instant_and_no_others() =>
        Gen.Select(Gen.Int[0, 2].Select(i => i * 150.0).Array[2, 8], Gen.Int[0, 8_000]).Sample((rates, ms) =>
        {
            LoadStage[] stages = [.. rates.Skip(1).Select((to, i) =>
                new LoadStage(Duration.FromSeconds(i), Duration.FromSeconds(i + 1), new Rate(rates[i]), new Rate(to)))];
            var whole = new ArrivalClock(stages, 0.5, ArrivalProcess.Constant, 0.123456, new SeededGenerator(1));
            var skipping = new ArrivalClock(stages, 0.5, ArrivalProcess.Constant, 0.123456, new SeededGenerator(1));
            VirtualTime instant = VirtualTime.Zero + Duration.FromMilliseconds(ms);
            List<long> before = [];
            VirtualTime after = whole.NextAfter(instant, before);

            Assert.Equal(before.Count, skipping.SkipUntil(instant));
            Assert.InRange(skipping.Next().Nanoseconds - after.Nanoseconds, -1_000, 1_000);
        });
}
