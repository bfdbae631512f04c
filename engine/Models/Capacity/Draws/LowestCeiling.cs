using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using MathNet.Numerics.RootFinding;

namespace Aurigraph.Capacity.Draws;

/// <summary>Finds the lowest ceiling of an experiment and its resource. The result equals the first of <see cref="CeilingLadder.Of"/>, but
/// one search covers all resources instead of one each, because draws need it thousands of times.</summary>
internal static class LowestCeiling
{
    private const double TpsMin = 1e-3;
    private const double TpsMax = 1e12;
    private const double UseMax = 1e30;
    private const int IterationsMax = 2_000;

    /// <summary>Logarithms of results are multiples of this, so that equal ceilings give equal results however the search went.</summary>
    private const double Grid = 1e-4;

    /// <summary>Returns transactions per second and the bottleneck; 0 when the memory does not fit, infinity when nothing limits the
    /// rate.</summary>
    public static (double Tps, string Resource) Of(ExperimentDefinition experiment)
    {
        if (MemoryFit.Check(experiment) is { } misfit)
            return (0, misfit.Resource);
        (double Tps, string Resource) lowest = (double.PositiveInfinity, "");
        foreach (Layout layout in Layout.LeaderKinds(experiment).Select(leader => new Layout(experiment, leader)))
        {
            if (Below(Math.Min(TpsMax, lowest.Tps), layout) is { } lower)
                lowest = lower;
        }
        return lowest;
    }

    /// <summary>Use is nearly a power of the rate, so Brent's method needs few steps on logarithmic scales.</summary>
    /// <returns>Null when the demand fits at the highest rate.</returns>
    private static (double Tps, string Resource)? Below(double highest, Layout layout)
    {
        var model = new DemandModel(layout);
        ResourceModel[] rungs = [.. ResourceList.Of(layout)];
        Dictionary<double, (double Use, string Resource)> tried = [];
        (double low, double high) = (Math.Log(TpsMin), Math.Log(highest));
        if (high <= low || At(high).Use < 1)
            return null;
        if (At(low).Use >= 1)
            return (0, At(low).Resource);
        double root = Brent.FindRoot(x => Math.Log(Math.Clamp(At(x).Use, 1 / UseMax, UseMax)), low, high, Grid / 100, IterationsMax);
        double fits = Math.Floor(root / Grid) * Grid;
        return (Math.Exp(fits), At(fits + Grid).Resource);

        (double Use, string Resource) At(double logarithm) => tried.TryGetValue(logarithm, out (double, string) known)
            ? known : tried[logarithm] = Busiest(rungs, model.At(Math.Exp(logarithm)));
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
