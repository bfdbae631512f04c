using Aurigraph.Experiment;
using Aurigraph.Rollout.Rehearsal;

namespace Aurigraph.Rollout.Tests.Rehearsal;

/// <summary>Simulated runs whose observations are altered by the test.</summary>
internal sealed class AlteredTarget(Func<RehearsalObservation, RehearsalObservation> alter) : IRehearsalTarget
{
    private readonly SimulatedTarget _target = new(null);

    public string Mode => _target.Mode;

    public RehearsalPace Pace => _target.Pace;

    public int Runs { get; private set; }

    public RehearsalObservation Run(ExperimentDefinition experiment, bool isGrown, CancellationToken cancellation)
    {
        Runs++;
        return alter(_target.Run(experiment, isGrown, cancellation));
    }
}
