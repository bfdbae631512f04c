using Aurigraph.Experiment;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>Ends a run whose nodes are busy without a reason, for example with two messages that cause each other for ever. Such a run
/// could otherwise take hours, or never end if virtual time stands still.</summary>
/// <remarks>The budget grows with the occasions for work, which are heartbeats and the requests of clients. So one rule fits scenarios
/// of any size and length.</remarks>
internal sealed class EventBudget(SimulatedWorld world)
{
    /// <summary>The name of the property.</summary>
    public const string Property = "bounded work";

    /// <summary>For work that has no such occasion, such as starts and snapshots.</summary>
    private const long EventsMin = 2_000_000;

    private const int EventsPerNodeAndOccasion = 200;

    /// <summary>Timers that do not depend on the heartbeat count as so many occasions a second.</summary>
    private const int ChecksPerSecond = 10;

    /// <summary>Large transactions travel in pieces, so they count once more for each so many bytes.</summary>
    private const double PieceBytes = 64_000;

    /// <summary>The most events that the run may have had by now.</summary>
    public double Events
    {
        get
        {
            ExperimentDefinition experiment = world.Experiment;
            double timers = world.Kernel.Now.Seconds * (ChecksPerSecond + (1 / experiment.Consensus.Heartbeat.Seconds));
            double perTransaction = 1 + experiment.Workload.QueriesPerTransaction + (experiment.Workload.MeanSize.Bytes / PieceBytes);
            double requests = (world.Recorder.Transactions.Submitted * perTransaction) + (world.Operations?.Answers ?? 0);
            return EventsMin + ((timers + requests) * world.Nodes.Count * EventsPerNodeAndOccasion);
        }
    }

    /// <summary>Notes a violation and stops the kernel if the budget is spent.</summary>
    public void Check()
    {
        if (world.Kernel.EventCount <= Events)
            return;
        world.Recorder.Safety.Note($"{Property}: the run has spent its budget of {NumberFormat.Count((long)Events)} events at "
            + $"{world.Kernel.Now}, so some work is probably repeated without end");
        world.Kernel.Stop();
    }
}
