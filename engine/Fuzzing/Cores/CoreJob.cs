using Aurigraph.Runs.Jobs;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>Runs the schedule of one seed on consensus cores. It takes milliseconds, so it cannot be cancelled.</summary>
/// <param name="Seed">The seed.</param>
public sealed record CoreJob(ulong Seed) : IJob<SeedRun>
{
    /// <inheritdoc/>
    public SeedRun Run(CancellationToken cancellation) => CoreSchedule.Run(Seed);
}
