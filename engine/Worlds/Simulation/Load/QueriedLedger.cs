using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>The stages of a <see cref="QueryPath"/> at the ledger of a node.
/// <para>Model. Queries wait while a job executes a batch. Then the event loop reads their accounts, which delays the next batch, and the
/// store reads those that are on disk. In full detail, the node's real ledger does the waiting and reading, and its answers are
/// audited.</para></summary>
internal sealed class QueriedLedger
{
    private readonly WorldParts _world;
    private readonly SimulatedNode _node;
    private readonly QueryTraffic _traffic;
    private readonly ApplyClock _apply;
    private readonly StateReader _store;
    private readonly Func<NodeCost, double, double> _price;

    // The path bounds it.
    private readonly Queue<QueryPassage> _waiting = new();

    // When a query last found that the network can commit; null if none has.
    private VirtualTime? _quorumAt;

    /// <summary>Connects to the models of the node's ledger and store.</summary>
    public QueriedLedger(WorldParts world, SimulatedNode node, QueryTraffic traffic, ApplyClock apply, StateReader store)
    {
        (_world, _node, _traffic, _apply, _store) = (world, node, traffic, apply, store);
        _price = (cost, amount) => node.Threads?.Meter.Cost(cost, amount, isOnLoop: true) ?? 0;
        apply.BetweenBatches = TakeWaiting;
    }

    private LogIndex Applied => _world.Recorder.Commits.AppliedBy(_node.Id).Index;

    private AccountDraw Accounts => field ??= new AccountDraw(
        _world.Experiment.Workload.Accounts, new SeededGenerator(_world.Experiment.Seed).Derive("queried accounts", _node.Id.Key));

    /// <summary>The first stage: until the event loop has done its work.</summary>
    public void AwaitTurn(QueryPassage passage)
    {
        if (IsOutdated())
        {
            passage.Fail();
            return;
        }
        passage.ArrivedAt = _world.Kernel.Now;
        _waiting.Enqueue(passage);
        if (_apply.HasJob && _world.Full is null)
            _node.Threads?.Loop.Charge(0); // The loop wakes to queue the request.
        else
            TakeWaiting();
    }

    /// <summary>The second stage: until all balances are there.</summary>
    public void Read(QueryPassage passage)
    {
        passage.Applied = Applied;
        if (_world.Full is { } full)
            ReadRealAccounts(passage, full.Ledger);
        else if (!_store.ReadsAccounts || _store.LookUpQueried(passage.Count, (int)_traffic.Requests(passage.Count), passage))
            passage.Fire(0);
    }

    /// <summary>Forgets the waiting queries, because the node has crashed.</summary>
    public void Drop() => _waiting.Clear();

    private void TakeWaiting()
    {
        while (_waiting.TryDequeue(out QueryPassage? passage))
        {
            if (_node.Threads is not { } threads)
            {
                // It has no cost, but must wait while the process is paused.
                _node.Container.Cores.SubmitJob(_node.Index, new Duration(1), 1, passage, 0);
                continue;
            }
            Duration cost = WorkMeter.Time(_traffic.LoopNs(passage.Count, _price));
            if (!_apply.HasJob)
                _apply.Add(_world.Kernel.Now, cost);
            threads.Loop.Add(cost, passage);
        }
    }

    private void ReadRealAccounts(QueryPassage passage, LedgerAudit audit)
    {
        long[] accounts = Accounts.Next(passage.Count);
        _node.ReadAccounts(accounts, readings =>
        {
            if (readings is null)
            {
                passage.Fail();
                return;
            }
            for (int i = 0; i < accounts.Length; i++)
                audit.OnReading(_node.Id, accounts[i], readings[i]);
            passage.Applied = readings[0].Applied;
            passage.Fire(0);
        });
    }

    /// <summary>A node that is cut off or behind shows no balances. Where nodes do not run the protocol of readiness, the shortest limits
    /// of that protocol stand in for it.</summary>
    private bool IsOutdated()
    {
        const int SilentSecondsMax = 3;
        if (_node.Peers is { } peers)
            return peers.Readiness.Judge().Outdated is not null;
        (VirtualTime now, Duration second) = (_world.Kernel.Now, Duration.FromSeconds(_world.Experiment.Live.Slowdown));
        if (_world.Recorder.Leadership.CanCommit)
            _quorumAt = now;
        return _quorumAt is not { } last || now - last >= second * SilentSecondsMax
            || _world.Recorder.Commits.StalenessOf(Applied, now) > second;
    }
}
