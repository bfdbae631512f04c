using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks what can be demanded only of a run in which nothing goes wrong: batches close on time, operations are answered, and
/// validators give up the entries and files that they no longer need.</summary>
/// <param name="world">A world that <see cref="IsCalm"/>.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class CalmAudit(SimulatedWorld world, Action<string?> note) : INodeProbe
{
    /// <summary>The name of the property.</summary>
    public const string Property = "calm";

    /// <summary>Spare files, the segment that is being written, and the one before it.</summary>
    private const int SegmentsBesideEntries = 6;

    /// <summary>An entry has a record for its body, one for itself and one for its commit.</summary>
    private const int SegmentsPerEntry = 3;

    /// <summary>A guess of how long a batch may wait for a core and for its digest.</summary>
    private static readonly Duration BatchSlack = Duration.FromMilliseconds(60);

    private static readonly Duration LatencyMax = Duration.FromMilliseconds(1);

    /// <summary>What validators have yet to give up, as clauses.</summary>
    public IEnumerable<string> Backlog => world.Nodes.Where(node => node is { IsUp: true, Id.Role: NodeRole.Validator })
        .Select(node => Excess(node.Id, (StoresOnFiles)node.Stores)).OfType<string>();

    /// <summary>Whether a run closes, and has no faults, no pauses and only fast links without loss.</summary>
    public static bool IsCalm(ExperimentDefinition experiment) =>
        experiment is { Simulation: { Closing: true, DamagedBodies: 0 }, Faults: [], Pauses: null }
        && experiment.Network is { Links: [], Default: { Loss: 0 } link } && link.Latency.Mean <= LatencyMax;

    /// <summary>A history in which nothing is answered is linearizable too. Returns the violation, if any.</summary>
    public static string? Unanswered(OperationFigures operations)
    {
        // Some operations come before the first leader, and a compare-and-set that finds another value counts as failed.
        bool areTooFew = operations.Completed < (operations.Invoked / 2) - (2 * operations.Clients)
            || operations.Unknown > 1 + (operations.Invoked / 10);
        return areTooFew ? $"{Property}: only {operations.Completed} of {operations.Invoked} operations are answered" : null;
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is not BatchClosed { Batch: var batch } || world.Experiment.Batching.Policy == BatchingPolicy.Waiting)
            return;
        (Duration age, Duration limit) = (batch.ClosedAt - batch.Groups[0].AdmittedAt, world.Experiment.Batching.MaxDelay);
        if (age > limit + BatchSlack)
            note($"{Property}: {nodeEvent.Node} closes a batch after {age}, although batching.maxDelay is {limit}");
    }

    private string? Excess(NodeId node, StoresOnFiles stores)
    {
        int entries = stores.Durable.Entries.Count;
        long unstored = world.Recorder.Commits.Committed - (stores.State.Recover()?.Applied ?? LogIndex.Zero);
        long kept = unstored + (2L * world.Experiment.Consensus.RetainedEntries) + 1;
        if (stores.State.IsDurable && entries > kept)
            return $"the log of {node} has {entries} entries, although it needs at most {kept}";
        int files = ((MemoryFolder)stores.Data!.Entries["log"]).Entries.Count;
        return files > SegmentsBesideEntries + (SegmentsPerEntry * entries)
            ? $"the log of {node} has {files} files for {entries} entries" : null;
    }
}
