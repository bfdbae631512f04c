using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Follows a ledger whose state grows under a steady load. New accounts and records make the cache hit less and merges cost
/// more, so the highest load falls with the ledger's age. Pure.</summary>
/// <param name="experiment">The scenario at the start of the load.</param>
/// <param name="tps">The load, in transactions per second; not negative. It is the peak if the scenario states
/// <see cref="Workload.MeanShare"/>.</param>
public sealed class Ageing(ExperimentDefinition experiment, double tps)
{
    /// <summary>The name of the curve of the highest load against the age.</summary>
    public const string CurveName = "age";

    /// <summary>The horizon of a ledger whose load creates records, unless one is stated.</summary>
    public static readonly Duration Year = Duration.FromSeconds(365 * SecondsPerDay);

    private const double SecondsPerDay = 86_400;

    /// <summary>The curve has two points for each power of ten. It begins between so many of them before the horizon.</summary>
    private const int DecadesMin = 2, DecadesMax = 6;

    /// <summary>It begins where the highest load is still this share of a new ledger's, if it can.</summary>
    private const double YoungShare = 0.9;

    /// <summary>A ceiling that falls by less than this factor does not explain why a knee falls.</summary>
    private const double FallMin = 1.03;

    /// <summary>The added records at the start of the load, if the scenario already has those of a later time; otherwise null.</summary>
    internal long? AddedAtStart { get; init; }

    private TouchedAccounts Touched =>
        field ??= new(new AccountPopularity(experiment.Workload.Accounts.Count, experiment.Workload.Accounts.Zipf));

    /// <summary>Whether the load of a scenario adds records, or accounts on disk.</summary>
    public static bool Grows(ExperimentDefinition scenario) =>
        RecordLoad.CreatedBy(scenario) > 0 || scenario is { Storage.IsOnDisk: true, Workload.Accounts.Existing: < 1 };

    /// <summary>The least time to look ahead if none is stated: a <see cref="Year"/> if records grow, and the retention of archives.
    /// </summary>
    public static Duration HorizonMin(ExperimentDefinition scenario) =>
        Duration.Max(RecordLoad.CreatedBy(scenario) > 0 ? Year : Duration.Zero, scenario.Storage.Retention ?? Duration.Zero);

    /// <summary>The scenario with the accounts and records that it has after some seconds.</summary>
    public ExperimentDefinition At(double seconds)
    {
        double transactions = tps * MeanLoad.SecondsAtPeak(experiment.Workload, seconds);
        ExperimentDefinition aged = AddedAtStart is not { } start ? RecordLoad.After(experiment, transactions)
            : RecordLoad.With(experiment, start + (transactions * RecordLoad.CreatedBy(experiment)));
        Accounts accounts = aged.Workload.Accounts;
        if (accounts.Existing >= 1 || !aged.Storage.IsOnDisk)
            return aged;
        double used = Touched.Among(transactions * aged.Costs.StoreReadsPerTransaction);
        double existing = accounts.Existing + ((1 - accounts.Existing) * used / accounts.Count);
        return aged with { Workload = aged.Workload with { Accounts = accounts with { Existing = existing } } };
    }

    /// <summary>The lowest ceiling after some seconds; null if there is none.</summary>
    internal Ceiling? LowestAt(double seconds) => CeilingLadder.Of(At(seconds)) is [var lowest, ..] ? lowest : null;

    /// <summary>The bytes of the accounts and records after some seconds.</summary>
    internal double StateBytesAt(double seconds)
    {
        ExperimentDefinition aged = At(seconds);
        return (aged.Storage.DataSize.Bytes * aged.Workload.Accounts.Existing) + (RecordLoad.Of(aged)?.StoredBytes ?? 0);
    }

    /// <summary>Returns the highest load for each age in seconds. Between the two simulated knees, it falls in step with the lowest
    /// ceiling. If that ceiling hardly falls, it follows the logarithm of the state's size.</summary>
    internal Func<double, double> Highest(AgedKnees knees)
    {
        double CeilingAt(double seconds) => Math.Clamp(LowestAt(seconds)?.Tps ?? double.MaxValue, 1e-9, 1e18);
        Func<double, double> measure = CeilingAt(0) > FallMin * CeilingAt(knees.Seconds) ? CeilingAt : t => 1 + StateBytesAt(t);
        (double first, double old) = (measure(0), Math.Min(knees.Old, knees.Young));
        double whole = DeterministicMath.Log(measure(knees.Seconds) / first);
        return seconds =>
        {
            double progress = whole == 0 ? 1 : Math.Clamp(DeterministicMath.Log(measure(seconds) / first) / whole, 0, 1);
            return old > 0 ? knees.Young * DeterministicMath.Pow(old / knees.Young, progress) : knees.Young * (1 - progress);
        };
    }

    /// <summary>The highest load against the age in days.</summary>
    internal CapacityCurve Curve(AgedKnees knees)
    {
        Func<double, double> highest = Highest(knees);
        double Before(double decades) => knees.Seconds / DeterministicMath.Pow(10, decades);
        int first = Enumerable.Range(DecadesMin, DecadesMax - DecadesMin)
            .FirstOrDefault(decades => highest(Before(decades)) >= YoungShare * knees.Young, DecadesMax);
        IEnumerable<double> ages = Enumerable.Range(0, (2 * first) + 1).Select(step => Before(first - (step / 2.0)));
        return new CapacityCurve
        {
            Name = CurveName,
            InputLabel = "age of the ledger, days",
            OutputLabel = "highest load, TPS",
            Points = [.. ages.Select(age => new CurvePoint(age / SecondsPerDay, highest(age) is > 0 and double load ? load : null))],
            Fit = null,
            Level = tps,
        };
    }
}

/// <summary>The simulated knees of a ledger whose state grows, in transactions per second.</summary>
/// <param name="Young">At the start of the load; above 0.</param>
/// <param name="Old">With the state that it has at the horizon; 0 if it sustains no load then.</param>
/// <param name="Seconds">The horizon.</param>
internal sealed record AgedKnees(double Young, double Old, double Seconds);
