using Aurigraph.Runs.Jobs;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>Runs the schedule of one seed on consensus cores. It takes milliseconds, so it cannot be cancelled.</summary>
/// <param name="Seed">The seed. With every tenth one, voters also lose their disks.</param>
public sealed record CoreJob(ulong Seed) : IJob<SeedRun>
{
    /// <inheritdoc/>
    public SeedRun Run(CancellationToken cancellation)
    {
        var schedule = new CoreSchedule(Seed, losesDisks: Seed % 10 == 0);
        schedule.Run();
        Finding? finding = schedule.Monitor.Violations is [var first, ..] ? new Finding(first) : null;
        return new SeedRun(Seed, Scenario: "", finding, schedule.Coverage, VirtualSeconds: 0); // Each core has its own clock.
    }
}
