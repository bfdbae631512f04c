using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>Tells when a network works again after a fault: transactions have become final in every slice for so long that the new leader
/// has outlasted the timeouts of its followers.</summary>
/// <param name="experiment">An experiment with one fault.</param>
public sealed class RecoveryWatch(ExperimentDefinition experiment)
{
    private readonly Duration _proof = Duration.Max(Duration.FromMilliseconds(500), experiment.Consensus.ElectionTimeoutMax * 2L);
    private VirtualTime? _worksSince;
    private long _final;

    /// <summary>Takes the next report, and returns whether the network has recovered.</summary>
    public bool HasRecoveredAt(RunProgress progress)
    {
        bool stands = progress.Final == _final;
        _final = progress.Final;
        if (progress.Faults.Count > 0 || (stands && _worksSince is not null))
            _worksSince = progress.Time;
        return _worksSince is { } since && progress.Time - since >= _proof;
    }
}
