using Aurigraph.Experiment;
using Aurigraph.Runs.Jobs;

namespace Aurigraph.Fuzzing;

/// <summary>Runs the scenario of one seed and judges the result.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Scenario">The scenario with all drawn choices written out.</param>
/// <param name="Experiment">The experiment that it describes.</param>
public sealed record SeedJob(ulong Seed, string Scenario, ExperimentDefinition Experiment) : IJob<SeedRun>
{
    /// <inheritdoc/>
    public SeedRun Run(CancellationToken cancellation) => SeedRun.Execute(this, cancellation);
}
