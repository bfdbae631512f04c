using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Exercises;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Audits a network that has settled at the end of a run. Nodes of one role run the same code, so it takes only some of them.
/// With all, a run would mostly audit.</summary>
/// <param name="world">The world.</param>
/// <param name="full">Has the plain model, and takes violations.</param>
/// <param name="draws">Chooses the nodes, and what is done to copies of their folders.</param>
internal sealed class IdleAudit(SimulatedWorld world, FullDetail full, SeededGenerator draws)
{
    private const int AskedMax = 2;

    // The nodes that have yet to answer the question about all accounts.
    private readonly SortedSet<NodeId> _asked = [];
    private RestAudit[] _atRest = [];

    /// <summary>Whether <see cref="Run"/> was called.</summary>
    public bool HasRun { get; private set; }

    /// <summary>What the nodes have yet to answer or to let go of, as clauses.</summary>
    public IEnumerable<string> Backlog => _asked.Select(node => $"{node} does not answer a question about its accounts")
        .Concat(Running.Where(HoldsMempool).Select(node => $"the mempool of {node.Id} holds memory, although no transaction is open"))
        .Concat(_atRest.SelectMany(audit => audit.Leftovers))
        .Concat(ExpiredSegments)
        .Concat(Running.SelectMany(node => FileAudit.Strays(StoresOf(node), world.Experiment)));

    /// <summary>The files that nodes have yet to close, as clauses. This is slow, so ask for it last.</summary>
    public IEnumerable<string> OpenFiles => Running.Select(StoresOf).SelectMany(FileAudit.Open);

    /// <summary>An archive keeps its last entry, and so the empty segments that each start has added since. Only the last transactions
    /// let it delete those, and a network that waits for a stopped node to agree on its version takes no calls.</summary>
    private IEnumerable<string> ExpiredSegments =>
        full.Agreement.IsLoadDue ? Running.SelectMany(node => FileAudit.Expired(StoresOf(node), world.Experiment)) : [];

    private IEnumerable<SimulatedNode> Running => world.Nodes.Where(node => node.IsUp);

    private IEnumerable<SimulatedNode> Shuffled => Running.OrderBy(_ => draws.NextUInt64());

    /// <summary>Compares all accounts with the plain model, starts copies of data folders, exercises the stores, and searches for
    /// leaks.</summary>
    public void Run()
    {
        HasRun = true;
        bool isSynced = world.Experiment.Storage.Sync == SyncMode.Batch;
        long[] accounts = [.. Enumerable.Range(0, (int)world.Experiment.Workload.Accounts.Count).Select(account => (long)account)];
        foreach (SimulatedNode node in Shuffled.Where(node => node.Id.Role != NodeRole.Slim).Take(AskedMax))
        {
            _asked.Add(node.Id);
            node.ReadAccounts(accounts, readings => OnAllAccounts(node.Id, readings));
            if (isSynced && world.Experiment.Storage.Engine != StateEngine.Memory)
                full.Note(new FolderAudit(StoresOf(node), full, draws).Run());
        }
        foreach (StoresOnFiles stores in Shuffled.Where(_ => isSynced).DistinctBy(node => node.Id.Role).Select(StoresOf))
        {
            full.Note(new RepairAudit(stores, draws).Run() ?? new SettingsAudit(stores, full, draws).Run());
            full.Crashes?.AtRest(stores);
        }
        if (world.Experiment.SafetyChecks)
            full.Note(StoreExercises.Run(draws.Derive("exercises"), full.Actors));
        NodeId leader = world.Recorder.Leadership.Leader;
        _atRest = [.. Shuffled.DistinctBy(node => (node.Id.Role, node.Id == leader)).Select(node => new RestAudit(node))];
    }

    private static StoresOnFiles StoresOf(SimulatedNode node) => (StoresOnFiles)node.Stores;

    private static bool HoldsMempool(SimulatedNode node) => node.Container.Memory.UsedBy(node.Index, MemoryAccount.Mempool).Bytes > 0;

    private void OnAllAccounts(NodeId node, AccountReading[]? readings)
    {
        if (readings is not null)
            _asked.Remove(node);
        foreach ((int account, AccountReading reading) in (readings ?? []).Index())
            full.Ledger.OnReading(node, account, reading);
    }
}
