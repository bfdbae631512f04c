using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The records of a ledger, and what a mean transaction of its load does with them. Records that the load has added count as
/// part of the ledger, and are read and changed as often as the first ones.</summary>
/// <param name="Count">The number of records in the ledger; not negative.</param>
/// <param name="RowBytes">Their mean size with the key; at least 1.</param>
/// <param name="Reads">The records that a transaction only reads.</param>
/// <param name="Changes">The existing records that it replaces.</param>
/// <param name="Creates">The records that it adds.</param>
/// <param name="WrittenRowBytes">The mean size of the records that it writes, with the key; at least 1.</param>
public sealed record RecordLoad(double Count, double RowBytes, double Reads, double Changes, double Creates, double WrittenRowBytes)
{
    /// <summary>The size of all records in bytes.</summary>
    public double StoredBytes => Count * RowBytes;

    /// <summary>The records that a transaction names.</summary>
    public double Named => Reads + Changes + Creates;

    /// <summary>The load of a scenario; null if it has no records.</summary>
    public static RecordLoad? Of(ExperimentDefinition experiment)
    {
        if (experiment.Workload.Mix is not { } mix || !experiment.RecordLimits().HasRecords)
            return null;
        (long first, long added) = (experiment.SetUp.Records, experiment.Workload.Accounts.AddedRecords);
        double written = MeanRowBytes(mix, use => use.Written) ?? 1;
        // The load may replace the first records by larger ones.
        double firstBytes = Math.Max(experiment.SetUp.RecordBytes, first * (MeanRowBytes(mix, use => use.Changes) ?? 0));
        double addedBytes = added * (MeanRowBytes(mix, use => use.Creates) ?? firstBytes / Math.Max(1, first));
        return new RecordLoad(first + added, first + added == 0 ? written : Math.Max(1, (firstBytes + addedBytes) / (first + added)),
            mix.Mean(kind => kind.Records.Reads), mix.Mean(kind => kind.Records.Changes), mix.Mean(kind => kind.Records.Creates), written);
    }

    /// <summary>The records that each transaction of a scenario adds; 0 if it has none.</summary>
    public static double CreatedBy(ExperimentDefinition experiment) => experiment.Workload.Mix?.Mean(kind => kind.Records.Creates) ?? 0;

    /// <summary>The scenario after so many transactions of its load, counted from its first records. A scenario that states more added
    /// records stays as it is.</summary>
    public static ExperimentDefinition After(ExperimentDefinition experiment, double transactions) =>
        With(experiment, transactions * CreatedBy(experiment));

    /// <summary>The scenario with at least so many added records.</summary>
    public static ExperimentDefinition With(ExperimentDefinition experiment, double addedRecords)
    {
        Workload load = experiment.Workload;
        long added = (long)Math.Min(addedRecords, Accounts.AddedRecordsMax);
        return added <= load.Accounts.AddedRecords ? experiment
            : experiment with { Workload = load with { Accounts = load.Accounts with { AddedRecords = added } } };
    }

    /// <summary>The load as a clause.</summary>
    public string Describe() => $"the ledger has {NumberFormat.Short(Count)} records of {NumberFormat.Bytes(RowBytes)} with their keys, "
        + $"and a transaction reads {NumberFormat.Number(Reads)}, changes {NumberFormat.Number(Changes)} and creates "
        + $"{NumberFormat.Number(Creates)} of them";

    private static double? MeanRowBytes(TransactionMix mix, Func<RecordUse, double> weight) =>
        mix.Mean(kind => weight(kind.Records)) is > 0 and double all
            ? Math.Max(1, mix.Mean(kind => weight(kind.Records) * kind.Records.RowBytes) / all) : null;
}
