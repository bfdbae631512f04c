namespace Aurigraph.Calibration.Fitting;

/// <summary>How often each cost was paid. Immutable.</summary>
public sealed class CostCounts
{
    private readonly Dictionary<CostKey, double> _counts = [];

    /// <summary>Takes some counts. Those of the same cost are added up.</summary>
    public CostCounts(IEnumerable<(CostKey Cost, double Count)> counts)
    {
        foreach ((CostKey cost, double count) in counts)
            _counts[cost] = this[cost] + count;
    }

    /// <summary>No cost was paid.</summary>
    public static CostCounts None { get; } = new([]);

    /// <summary>The count of a cost; 0 if it was not paid.</summary>
    public double this[CostKey cost] => _counts.GetValueOrDefault(cost);

    /// <summary>Adds up counts.</summary>
    public static CostCounts Sum(IEnumerable<CostCounts> parts) => new(parts.SelectMany(part => part.Pairs()));

    /// <summary>Multiplies all counts.</summary>
    public CostCounts Times(double factor) => Changed((_, count) => count * factor);

    /// <summary>Replaces each count.</summary>
    public CostCounts Changed(Func<CostKey, double, double> change) => new(Pairs().Select(p => (p.Cost, change(p.Cost, p.Count))));

    /// <summary>The counts of some of the costs.</summary>
    public CostCounts Only(Func<CostKey, bool> isKept) => new(Pairs().Where(pair => isKept(pair.Cost)));

    /// <summary>The sum of counts times costs.</summary>
    public double Price(Func<CostKey, double> valueOf) => Pairs().Sum(pair => pair.Count * valueOf(pair.Cost));

    private IEnumerable<(CostKey Cost, double Count)> Pairs() => _counts.Select(pair => (pair.Key, pair.Value));
}
