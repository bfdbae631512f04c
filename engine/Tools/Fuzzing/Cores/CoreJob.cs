using Aurigraph.Runs.Jobs;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>Runs the schedule of one seed on consensus cores. It takes milliseconds, so it cannot be cancelled.</summary>
/// <param name="Seed">The seed. With every tenth one, voters also lose their disks.</param>
public sealed record CoreJob(ulong Seed) : IJob<SeedRun>
{
    /// <inheritdoc/>
    public SeedRun Run(CancellationToken cancellation)
    {
        var cores = new WatchedCores(Seed, losesDisks: Seed % 10 == 0);
        cores.Run();
        Finding? finding = cores.Monitor.Violations is [var first, ..] ? new Finding(first) : null;
        return new SeedRun(Seed, Scenario: "", finding, cores.Coverage, VirtualSeconds: 0); // Each core has its own clock.
    }
}
