using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Cores;

/// <summary>Six parts of 100 ns on four cores must behave as six single jobs do, whatever happens after 40 ns.</summary>
public sealed class GangTests
{
    [Theory]
    [InlineData("nothing")]
    [InlineData("message")]
    [InlineData("pause")]
    [InlineData("slow")]
    [InlineData("crash")]
    public void Parts_end_at_the_same_times_and_use_the_same_core_time_as_single_jobs(string disturbance)
    {
        Outcome singly = Run(asGang: false, disturbance), together = Run(asGang: true, disturbance);
        Assert.Equal(singly.Ends, together.Ends);
        Assert.Equal(singly.Busy, together.Busy);
    }

    [Fact]
    public void Parts_that_start_together_take_one_event() =>
        Assert.Equal(Run(asGang: false, "nothing").Kernel.EventCount - 3, Run(asGang: true, "nothing").Kernel.EventCount);

    private static Outcome Run(bool asGang, string disturbance)
    {
        var seen = new Outcome();
        var cores = new CorePool(seen.Kernel, new CorePoolSettings { Cores = 4, Quantum = new Duration(1_000), ProcessOfNode = [0] });
        int partsAtOnce = asGang ? 6 : 1;
        for (int submitted = 0; submitted < 6; submitted += partsAtOnce)
            cores.SubmitParts(0, new Duration(100), partsAtOnce, seen);
        Action disturb = disturbance switch
        {
            "message" => () => cores.Submit(CoreClass.Handler, 0, new Duration(7), seen, 1),
            "pause" => () => cores.Pause(0),
            "slow" => () => cores.SetSpeed(0, 0.5),
            "crash" => () => cores.Cancel(0),
            _ => cores.CheckConservation,
        };
        seen.Kernel.PostAt(new VirtualTime(40), new Callback(disturb));
        seen.Kernel.PostAt(new VirtualTime(70), new Callback(() => cores.Resume(0)));
        for (long time = 25; time <= 500; time += 25)
        {
            seen.Kernel.RunUntil(new VirtualTime(time));
            cores.CheckConservation();
            seen.Busy.Add((cores.BusyTime(), cores.Running));
        }
        return seen;
    }

    private sealed class Outcome : IKernelEvent
    {
        public Kernel Kernel { get; } = new();

        public List<VirtualTime> Ends { get; } = [];

        public List<(Duration Time, int Cores)> Busy { get; } = [];

        public void Fire(long argument) => Ends.AddRange(Enumerable.Repeat(Kernel.Now, (int)argument));
    }
}
