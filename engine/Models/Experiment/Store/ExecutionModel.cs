using Aurigraph.Applications.Mixes;

namespace Aurigraph.Experiment;

/// <summary>The mean CPU time of executing a transaction, and how much of it threads can share. The simulation and the ceilings both use
/// it.
/// <para>The ledger's own work stays on one thread, and contracts run in parallel unless they conflict. Without a mix, a
/// <c>costs.applyPerTransaction</c> that is long enough for threads stands for a contract that changes two accounts.</para></summary>
/// <param name="SerialNs">The part that stays on one thread, in nanoseconds.</param>
/// <param name="ParallelNs">The part that threads can share, in nanoseconds.</param>
/// <param name="HotNs">The part of <paramref name="ParallelNs"/> in transactions that change the hottest account.</param>
public readonly record struct ExecutionModel(double SerialNs, double ParallelNs, double HotNs)
{
    /// <summary>All of the time, in nanoseconds.</summary>
    public double TotalNs => SerialNs + ParallelNs;

    /// <summary>Whether <see cref="HotNs"/> comes from a record, because the hottest record is hotter than any account.</summary>
    public bool IsHotRecord { get; init; }

    /// <summary>What the transactions of <see cref="HotNs"/> change: "account" or "record".</summary>
    public string HotNoun => IsHotRecord ? "record" : "account";

    /// <summary>The model of a scenario.</summary>
    public static ExecutionModel Of(ExperimentDefinition experiment)
    {
        double transferNs = experiment.Costs.ApplyPerTransactionNs;
        if (experiment.Workload.Mix is null && transferNs < ParallelWork.ContractNsMin)
            return new ExecutionModel(transferNs, 0, 0);
        TransactionMix mix = ContractsOf(experiment);
        double ledgerNs = experiment.Workload.Mix is null ? 0
            : mix is { TransferKind: not null, Kinds.Count: 1 } ? transferNs
            : mix.Mean(kind => LedgerNs(experiment, kind));
        double contractNs = mix.Mean(kind => kind.CpuNs);
        if (contractNs < ParallelWork.ContractNsMin)
            return new ExecutionModel(ledgerNs + contractNs, 0, 0);
        Accounts accounts = experiment.Workload.Accounts;
        double first = new AccountPopularity(accounts.Count, accounts.Zipf).Groups[0].Probability;
        double firstRecord = !mix.HasRecords() ? 0
            : accounts.PopularityOfRecords(Math.Max(1, accounts.Records)).Groups[0].Probability;
        double onAccount = mix.Mean(kind => kind.CpuNs * ShareOnFirstAccount(kind, first));
        double onRecord = mix.Mean(kind => kind.CpuNs * Math.Min(1, kind.Records.Changes * firstRecord));
        return new ExecutionModel(ledgerNs, contractNs, Math.Max(onAccount, onRecord)) { IsHotRecord = onRecord > onAccount };
    }

    /// <summary>The mix of a scenario, or else one kind whose contract takes <c>costs.applyPerTransaction</c>.</summary>
    public static TransactionMix ContractsOf(ExperimentDefinition experiment) => experiment.Workload.Mix ?? new TransactionMix(
        [new TransactionKind("transfer", 1, experiment.Workload.TransactionSize) { CpuNs = experiment.Costs.ApplyPerTransactionNs }]);

    /// <summary>The ledger's own time for a transaction with so many accounts in a batch with calls, in nanoseconds. An estimate: passing
    /// through the application costs as much as a transfer, and so does each pair of accounts.</summary>
    public static double LedgerNs(ExperimentDefinition experiment, int accounts) =>
        experiment.Costs.ApplyPerTransactionNs * (1 + (accounts / 2.0));

    /// <summary>The same for a transaction of a kind, with its records. A guess from the code: a record costs as much as four transfers,
    /// because its key is decoded and looked up several times. A value that is written is copied and hashed several times too.</summary>
    public static double LedgerNs(ExperimentDefinition experiment, TransactionKind kind)
    {
        const int TransfersPerRecord = 4, HashesPerValue = 3;
        (RecordUse records, CostTable costs) = (kind.Records, experiment.Costs);
        return LedgerNs(experiment, kind.Reads + kind.Writes) + (records.Named * TransfersPerRecord * costs.ApplyPerTransactionNs)
            + (records.Written * records.ValueBytes * HashesPerValue * costs.HashPerByteNs);
    }

    /// <summary>The least time from one transaction to the next on so many threads, in nanoseconds.</summary>
    public double NsOn(double threads) => SerialNs + Math.Max(ParallelNs / threads, HotNs);

    /// <summary>Whether any number of further threads would gain less than a tenth, because of the hottest account.</summary>
    public bool IsHotOn(double threads) => 1.1 * HotNs > ParallelNs / threads;

    /// <summary>The threads that keep up with a rate in transactions per second, or else the most that are of any use; may be a
    /// fraction.</summary>
    public double ThreadsFor(double tps) => ParallelNs / Math.Max(Math.Max(HotNs, SerialNs / 10), Math.Max(1, (1e9 / tps) - SerialNs));

    /// <summary>The first account is both the most popular one and hot for every kind.</summary>
    private static double ShareOnFirstAccount(TransactionKind kind, double probability)
    {
        if (kind.Writes == 0)
            return kind.HotShare / kind.HotAccounts;
        double missed = 1 - (kind.HotShare / kind.HotAccounts) - ((1 - kind.HotShare) * probability);
        for (int write = 1; write < kind.Writes; write++)
            missed *= 1 - probability;
        return 1 - missed;
    }
}
