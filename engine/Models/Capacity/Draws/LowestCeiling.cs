using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Draws;

/// <summary>Finds the lowest ceiling of an experiment and its resource. The result equals the first of <see cref="CeilingLadder.Of"/>, but
/// one search covers all resources instead of one each, because draws need it thousands of times.</summary>
internal static class LowestCeiling
{
    private const double TpsMin = 1e-3;
    private const double TpsMax = 1e12;

    /// <summary>Where a search starts without a hint: below most ceilings, and within a few steps of all.</summary>
    private const double TpsUsual = 1e3;

    /// <summary>Logarithms of results are multiples of this, so that equal ceilings give equal results however the search went.</summary>
    private const double Grid = 1e-4;

    /// <summary>Returns transactions per second and the bottleneck; 0 when the memory does not fit, infinity when nothing limits the
    /// rate.</summary>
    public static (double Tps, string Resource) Of(ExperimentDefinition experiment) => Near(experiment, double.NaN);

    /// <summary>The same as <see cref="Of"/>, in fewer steps. Use can drop where a node handles larger batches differently. If it is full
    /// both before and after such a drop, the start decides which of the two rates is found.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="near">The result for a similar experiment; NaN if there is none.</param>
    public static (double Tps, string Resource) Near(ExperimentDefinition experiment, double near)
    {
        if (MemoryFit.Check(experiment) is { } misfit)
            return (0, misfit.Resource);
        (double Tps, string Resource) lowest = (double.PositiveInfinity, "");
        // Results are rounded down, so an equal ceiling lies within the step above.
        double start = near is > TpsMin and < TpsMax ? near * Math.Exp(Grid / 2) : TpsUsual;
        foreach (Layout layout in Layout.LeaderKinds(experiment).Select(leader => new Layout(experiment, leader)))
        {
            double highest = Math.Min(TpsMax, lowest.Tps);
            if (highest > TpsMin && Below(highest, highest < TpsMax ? highest : start, layout) is { } lower)
                lowest = lower;
        }
        return lowest;
    }

    /// <summary>The lowest ceiling of one layout; null when the demand fits at the highest rate.</summary>
    private static (double Tps, string Resource)? Below(double highest, double start, Layout layout)
    {
        var model = new DemandModel(layout);
        ResourceModel[] rungs = [.. ResourceList.Of(layout)];
        string bottleneck = "";
        double tps = Saturation.Rate(UseAt, start, (TpsMin, highest), Grid);
        return double.IsFinite(tps) ? (Math.Exp(Math.Floor(Math.Log(tps) / Grid) * Grid), bottleneck) : null;

        double UseAt(double rate)
        {
            (double use, string resource) = Busiest(rungs, model.At(rate));
            if (use > 1 - Grid)
                bottleneck = resource;
            return use;
        }
    }

    private static (double Use, string Resource) Busiest(ResourceModel[] rungs, Demand demand)
    {
        (double Use, string Resource) busiest = (0, "");
        foreach (ResourceModel rung in rungs)
        {
            if (rung.Use(demand) is var used && used >= busiest.Use)
                busiest = (used, rung.Resource);
        }
        return busiest;
    }
}
