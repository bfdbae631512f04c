using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;

namespace Aurigraph.Simulation.Tests.World;

public sealed class EventBudgetTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public void Work_without_end_is_a_violation_even_if_time_stands_still(long periodNs)
    {
        using var world = new SimulatedWorld(Given.Experiment("""
            duration: 5s
            safety: { liveness: on }
            deployment:
              containers:
                - { role: validator, count: 3, cores: 2, memory: 1GB }
                - { role: business, cores: 2, memory: 1GB }
            workload: { stages: [ { rate: 100/s, for: rest } ] }
            """), new Trace());
        world.Kernel.Post(new Echo(world.Kernel), periodNs);

        Assert.False(world.Kernel.RunUntil(world.Window.End));

        Assert.StartsWith("bounded work: ", Assert.Single(world.Recorder.Safety.Violations), StringComparison.Ordinal);
    }

    private sealed class Echo(Kernel kernel) : IKernelEvent
    {
        public void Fire(long argument) => kernel.PostAfter(new Duration(argument), this, argument);
    }
}
