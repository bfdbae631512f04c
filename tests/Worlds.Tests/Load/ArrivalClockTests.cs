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
}
