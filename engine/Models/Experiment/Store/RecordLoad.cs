using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The records of a ledger, and what a mean transaction of its load does with them. Records that the load has added count as
/// part of the ledger, and are read and changed as often as the first ones. A ledger whose load deletes more records than it creates keeps
/// its first size, which is its largest.</summary>
/// <param name="Count">The number of records in the ledger; not negative.</param>
/// <param name="RowBytes">Their mean size with the key; at least 1.</param>
/// <param name="Reads">The records that a transaction only reads.</param>
/// <param name="Changes">The existing records that it replaces.</param>
/// <param name="Creates">The records that it adds.</param>
/// <param name="WrittenRowBytes">The mean size of what it writes for a record, with the key; at least 1. A deletion writes only the key.
/// </param>
public sealed record RecordLoad(double Count, double RowBytes, double Reads, double Changes, double Creates, double WrittenRowBytes)
{
    /// <summary>Rounded shares leave a difference below this between creations and deletions that are meant to be equal.</summary>
    private const double GrowthMin = 1e-12;

    /// <summary>A new store has almost nothing to merge. So a ledger that grows is judged with the records that its load adds in this
    /// time. The time is a choice, not a measurement; the horizon covers later ages.</summary>
    public static Duration JudgedAge { get; } = Duration.FromSeconds(300);

    /// <summary>The records that a transaction deletes.</summary>
    public double Deletes { get; init; }

    /// <summary>The size of all records in bytes.</summary>
    public double StoredBytes => Count * RowBytes;

    /// <summary>The records that a transaction names.</summary>
    public double Named => Reads + Written;

    /// <summary>The records that a transaction replaces, adds or deletes.</summary>
    public double Written => Changes + Creates + Deletes;

    /// <summary>The records by which a transaction makes the ledger grow; not negative.</summary>
    public double Growth => GrowthOf(Creates, Deletes);

    /// <summary>The load of a scenario; null if it has no records.</summary>
    public static RecordLoad? Of(ExperimentDefinition experiment)
    {
        if (experiment.Workload.Mix is not { } mix || !experiment.RecordLimits().HasRecords)
            return null;
        (long first, long added) = (experiment.SetUp.Records, experiment.Workload.Accounts.AddedRecords);
        double written = MeanRowBytes(mix, use => use.Written) ?? 1;
        (double deletes, double puts) = (mix.Mean(kind => kind.Records.Deletes), mix.Mean(kind => kind.Records.Written));
        double deletedBytes = mix.Mean(kind => kind.Records.Deletes * kind.Records.KeyBytes);
        // The load may replace the first records by larger ones.
        double firstBytes = Math.Max(experiment.SetUp.RecordBytes, first * (MeanRowBytes(mix, use => use.Changes) ?? 0));
        double? lasting = CreatedBy(experiment) > 0 ? MeanRowBytes(mix, use => use.Creates - use.Deletes) : null;
        double addedBytes = added * (lasting ?? MeanRowBytes(mix, use => use.Creates) ?? firstBytes / Math.Max(1, first));
        return new RecordLoad(first + added, first + added == 0 ? written : Math.Max(1, (firstBytes + addedBytes) / (first + added)),
            mix.Mean(kind => kind.Records.Reads), mix.Mean(kind => kind.Records.Changes), mix.Mean(kind => kind.Records.Creates),
            deletes > 0 ? Math.Max(1, ((puts * written) + deletedBytes) / (puts + deletes)) : written) { Deletes = deletes };
    }

    /// <summary>The records that each transaction of a scenario creates beyond those that it deletes; not negative.</summary>
    public static double CreatedBy(ExperimentDefinition experiment) => experiment.Workload.Mix is not { } mix ? 0
        : GrowthOf(mix.Mean(kind => kind.Records.Creates), mix.Mean(kind => kind.Records.Deletes));

    /// <summary>The scenario after so many more transactions of its load.</summary>
    public static ExperimentDefinition After(ExperimentDefinition experiment, double transactions) =>
        With(experiment, experiment.Workload.Accounts.AddedRecords + (transactions * CreatedBy(experiment)));

    /// <summary>The scenario after <see cref="JudgedAge"/> under a load in transactions per second.</summary>
    public static ExperimentDefinition AtJudgedAge(ExperimentDefinition experiment, double tps) =>
        After(experiment, tps * JudgedAge.Seconds);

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
        + $"{NumberFormat.Number(Creates)} of them" + (Deletes > 0 ? $", and deletes {NumberFormat.Number(Deletes)}" : "");

    private static double GrowthOf(double creates, double deletes) => creates - deletes > GrowthMin ? creates - deletes : 0;

    private static double? MeanRowBytes(TransactionMix mix, Func<RecordUse, double> weight) =>
        mix.Mean(kind => weight(kind.Records)) is > 0 and double all
            ? Math.Max(1, mix.Mean(kind => weight(kind.Records) * kind.Records.RowBytes) / all) : null;
}
