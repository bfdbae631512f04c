using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>Finds the CPU time of executing each batch, once for all nodes. The kinds of its transactions are the real ones. Their
/// accounts and records are drawn here, at both levels of detail.</summary>
internal sealed class BatchTimes
{
    /// <summary>Only so many contracts of a batch get accounts, and their chain is scaled to the whole batch. Chains grow at most in
    /// proportion, so that errs towards a longer time.</summary>
    private const int DrawnMax = 1_000;

    private const int RememberedMax = 16_384;

    private readonly ExperimentDefinition _experiment;
    private readonly IReadOnlyList<TransactionKind> _kinds;
    private readonly TransactionDraft _draft;
    private readonly ConflictChain _chain = new();
    private readonly Dictionary<BatchId, BatchTime> _known = [];

    private BatchTimes(ExperimentDefinition experiment)
    {
        (_experiment, _kinds) = (experiment, ExecutionModel.ContractsOf(experiment).Kinds);
        SeededGenerator draws = new SeededGenerator(experiment.Seed).Derive("conflicts");
        Accounts accounts = experiment.Workload.Accounts;
        long records = Math.Max(1, accounts.Records);
        _draft = new TransactionDraft(draws, new AccountDraw(accounts, draws).Next, accounts.Count)
        {
            RecordCount = records,
            RecordDraw = new AccountDraw(accounts.PopularityOfRecords(records), draws).Next,
        };
    }

    /// <summary>Returns null if every transaction takes the same time on one thread.</summary>
    public static BatchTimes? Of(ExperimentDefinition experiment) =>
        experiment.Workload.Mix is not null || experiment.ApplyParallelism > 1 ? new BatchTimes(experiment) : null;

    /// <summary>The times of a batch.</summary>
    public BatchTime For(BatchBody batch)
    {
        if (_known.TryGetValue(batch.Reference.Id, out BatchTime known))
            return known;
        if (_known.Count == RememberedMax)
            _known.Clear();
        TransactionKind[] contracts = [.. ContractsIn(batch)];
        double contractsNs = contracts.Sum(kind => kind.CpuNs);
        bool isParallel = ParallelWork.Threads(contractsNs, batch.Reference.Count, _experiment.ApplyParallelism) > 1;
        return _known[batch.Reference.Id] = new BatchTime(
            LedgerNs(contracts, batch.Reference.Count), contractsNs, isParallel ? ChainNs(contracts, contractsNs) : contractsNs);
    }

    private IEnumerable<TransactionKind> ContractsIn(BatchBody batch)
    {
        if (_experiment.Workload.Mix is null)
            return Enumerable.Repeat(_kinds[0], batch.Reference.Count);
        IEnumerable<byte> kinds = !batch.IsMaterialised ? batch.Reference.CallKinds
            : TransactionShape.AllOf(batch.Payload.Content, (int)_experiment.TransferBytes).Select(shape => shape.Kind);
        return kinds.Where(kind => kind < _kinds.Count).Select(kind => _kinds[kind]);
    }

    private double LedgerNs(TransactionKind[] contracts, int transactions) => _experiment.Workload.Mix is null ? 0
        : contracts.Length == 0 ? transactions * _experiment.Costs.ApplyPerTransactionNs
        : contracts.Sum(kind => ExecutionModel.LedgerNs(_experiment, kind))
            + ((transactions - contracts.Length) * ExecutionModel.LedgerNs(_experiment, accounts: 2));

    private double ChainNs(TransactionKind[] contracts, double contractsNs)
    {
        _chain.Clear();
        int drawn = Math.Min(contracts.Length, DrawnMax);
        foreach (TransactionKind kind in contracts.AsSpan(0, drawn))
        {
            _draft.Begin(_draft.NextAccount());
            kind.NameAccounts(_draft);
            // The hot share of an application already includes the conflicts of its records.
            if (_experiment.Application is RecordStandIns)
                RecordStandIns.NameRecords(kind.Records, _draft);
            _chain.Add(_draft.Made, kind.CpuNs);
        }
        return Math.Min(contractsNs, Math.Max(_chain.Longest * contracts.Length / drawn, contracts.Max(kind => kind.CpuNs)));
    }
}

/// <summary>The CPU time of executing a batch, in nanoseconds.</summary>
/// <param name="LedgerNs">The ledger's own work, which stays on one thread.</param>
/// <param name="ContractsNs">All contracts.</param>
/// <param name="ChainNs">The longest chain of contracts that conflict.</param>
internal readonly record struct BatchTime(double LedgerNs, double ContractsNs, double ChainNs);
