using Aurigraph.Measurement;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Calibration.Projection;

/// <summary>A live run with its projection beside it.</summary>
public static class ProjectedRun
{
    /// <summary>Runs a scenario live, after a projection if <see cref="LiveArguments.Compare"/> asks for one.</summary>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    /// <exception cref="IOException">A folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to a folder is denied.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled before anything was measured.</exception>
    public static RunResult Run(LiveRequest request, CancellationToken cancellation)
    {
        if (request.Live.Compare is null)
            return LiveSession.Run(request, cancellation);

        // A calibration takes minutes, so a wrong folder is refused before it.
        LiveSession.EnsureKeepable(request.Live.Keep);
        var projection = LiveProjection.Of(request.Scenario, request.Output, request.Live, request.Display, cancellation);
        LiveRequest withSameLeader = request with { Live = request.Live with { Leader = projection.Leader } };
        RunResult measured = LiveSession.Measure(withSameLeader, cancellation).Result;
        return LiveSession.Complete(request, measured.Partial ? measured : projection.AddTo(measured, request.Experiment));
    }
}
