using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Watches a node that runs on a folder with another history, or gets other results. As far as the trails of the validators can
/// show the difference, it must build on none of the network's entries, must stop, and must say where its results began to differ. Its
/// events reach no other checker, because they are not about this ledger.</summary>
/// <param name="node">The node, whose stores are open.</param>
/// <param name="world">Has the stores of the validators, and takes violations.</param>
/// <param name="actors">Runs the node's actors.</param>
internal sealed class ForeignNode(SimulatedNode node, FullDetail world, VirtualActorSystem actors) : INodeProbe
{
    /// <summary>The name of the property.</summary>
    public const string Property = "history";

    /// <summary>Long enough for a checkpoint, and for a trail on disk.</summary>
    private static readonly Duration OtherHistory = Duration.FromMilliseconds(1_100);

    /// <summary>How often in a row the operator may find the node running, although it could know better.</summary>
    private const int LooksMax = 5;

    private readonly LedgerTrail _trail = ((StoresOnFiles)node.Stores).Trail!;
    private readonly LogIndex _last =
        LogIndex.Max(((StoresOnFiles)node.Stores).Trail!.Head.Index, node.Stores.State.Recover()?.Applied ?? LogIndex.Zero);

    // For each entry that this incarnation has executed: whether it got other balances than the plain model.
    private readonly Dictionary<long, bool> _differs = [];
    private bool _hasTakenEntries;
    private int _looks;

    private bool HasChangedRules => ((StoresOnFiles)node.Stores).HasChangedRules;

    private IEnumerable<StoresOnFiles> Validators => world.Stores.Where(stores => stores.Settings.Node.Role == NodeRole.Validator);

    /// <summary>Runs the same network with other transactions, and returns the disks of the nodes that are to get a foreign folder. A node
    /// that has stored no batch by then is left out.</summary>
    public static Dictionary<NodeId, MemoryFolder> DisksFor(ExperimentDefinition experiment)
    {
        NodeId[] takers = [.. experiment.Faults.OfType<CrashFault>().Where(crash => crash.Repair == FolderPart.Foreign)
            .SelectMany(crash => experiment.Deployment.NodesOf(crash.Target)).Distinct()];
        if (takers.Length == 0)
            return [];
        using var other = new SimulatedWorld(experiment with { Seed = unchecked(experiment.Seed + 1), Faults = [] }, new Trace());
        other.Kernel.RunUntil(VirtualTime.Zero + (OtherHistory * experiment.Live.Slowdown));
        StoresOnFiles[] stores = [.. takers.Select(other.Find).Where(taker => taker.IsUp).Select(taker => (StoresOnFiles)taker.Stores)
            .Where(one => one.State.Recover() is { Marks.Count: > 0 })];
        // The file names the seed, which only tells the two histories apart here.
        foreach (MemoryFolder data in stores.Select(one => one.Data!).Where(data => data.Entries.ContainsKey("settings")))
            data.Remove("settings");
        return stores.ToDictionary(one => one.Settings.Node, one => one.CopyDisk());
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is NodeFailed { Cause: var cause })
        {
            if (IsRightStop(cause))
                actors.Expect(cause);
            node.StopSoon();
        }
        if (nodeEvent is BalancesChanged changed && world.Ledger.Entries.ElementAtOrDefault((int)changed.Index.Value) is { } facts)
            _differs[changed.Index.Value] = facts.Hash != changed.BalancesHash;
        if (HasChangedRules || _hasTakenEntries || nodeEvent is not (Applied or SnapshotRestored))
            return;
        _hasTakenEntries = true;
        if (AllValidatorsDiffer())
            world.Note($"{Property}: {node.Id} takes entries of the network, although its ledger differs at entry {_last}");
    }

    /// <summary>The operator looks at the running node. Returns whether it should stop by itself, and may still take its time.</summary>
    public bool HasYetToStop()
    {
        LedgerPoint head = _trail.Head;
        int witnesses = Validators.Count(validator => node.Lanes!.VersionOf(validator.Settings.Node, TrafficClass.Control) > 0
            && validator.Trail?.Find(head.Index) is { } theirs && theirs.Contradicts(head));
        if (witnesses <= Validators.Count() / 2)
            return false;
        if (++_looks == LooksMax)
            world.Note($"{Property}: {node.Id} does not stop, although most validators have another ledger at entry {head.Index}");
        return _looks < LooksMax;
    }

    /// <summary>The node has found that it differs from its network, and stops.</summary>
    public void OnRefusal(Exception refusal)
    {
        // A ledger that contradicts its own trail also throws, and its actor must live to report that.
        if (!refusal.Message.Contains("when it first executed", StringComparison.Ordinal))
            node.StopSoon();
        if (refusal.Message.Split("since entry ") is not [_, var finding])
            return;
        string[] words = finding.Split(' ', '.');
        long named = long.Parse(words[0], CultureInfo.InvariantCulture);
        // What an earlier incarnation or a snapshot has brought about is not known here.
        bool isTooEarly = !_differs.GetValueOrDefault(named, defaultValue: true);
        bool isTooLate = words is not [_, "or", "earlier", ..] && _differs.GetValueOrDefault(named - 1);
        if (isTooEarly || isTooLate)
            world.Note($"{Property}: {node.Id} says that its balances have differed since entry {named}, which is not where they began to");
    }

    /// <summary>A node must tell its operator that its history is the reason why it stops.</summary>
    private bool IsRightStop(Exception cause) => cause is InvariantException
        ? node.Peers?.History?.Explains(cause) == true
        : cause is StorageException && cause.Message.Contains("another history", StringComparison.Ordinal);

    private bool AllValidatorsDiffer() => _trail.Find(_last) is { } own && Validators.Where(stores => stores.Trail is not null)
        .All(stores => stores.Trail!.Find(_last) is LedgerPoint theirs ? theirs.Contradicts(own) : stores.Trail.Head.Index < _last);
}
