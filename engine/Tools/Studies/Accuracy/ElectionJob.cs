using Aurigraph.Runs.Jobs;
using Aurigraph.Simulation.Elections;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Runs an election study.</summary>
/// <param name="Settings">The study.</param>
public sealed record ElectionJob(ElectionSettings Settings) : IJob<ElectionJobResult>
{
    /// <inheritdoc/>
    public ElectionJobResult Run(CancellationToken cancellation)
    {
        try
        {
            return new ElectionJobResult(ElectionStudy.Run(Settings, cancellation), null);
        }
        catch (NoLeaderException nobody)
        {
            return new ElectionJobResult(null, nobody.Message);
        }
    }
}

/// <summary>The result of an election study.</summary>
/// <param name="Times">The times of the elections; null if a trial elected nobody.</param>
/// <param name="Problem">Which trial elected nobody; null if there is none.</param>
public sealed record ElectionJobResult(ElectionDistribution? Times, string? Problem);
