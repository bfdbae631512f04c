using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Computes the ceiling of each resource in closed form. Batches grow with the rate, which lowers the cost per transaction, so
/// each ceiling is found by a search: the rate at which the demand of the network just fits the resource.</summary>
public static class CeilingLadder
{
    private const double TpsMin = 1e-3;
    private const double TpsMax = 1e12;

    /// <summary>Bisection ends when the ends of its bracket differ by less than this factor.</summary>
    private const double Bracket = 1.5;

    /// <summary>Logarithms of ceilings are this far apart, less than 1e-7, so that equal ceilings are equal however they were
    /// found.</summary>
    private static readonly double Grid = Math.Log(TpsMax / TpsMin) / (1 << 29);

    /// <summary>The ceilings, lowest first. Resources that cost nothing, or that the experiment does not have, are left out.</summary>
    /// <param name="experiment">The experiment. Its offered load does not affect the result.</param>
    public static IReadOnlyList<Ceiling> Of(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        Dictionary<string, Ceiling> lowest = new(StringComparer.Ordinal);
        if (MemoryFit.Check(experiment) is { } misfit)
            lowest.Add(misfit.Resource, misfit);
        foreach (Layout layout in Layout.LeaderKinds(experiment).Select(leader => new Layout(experiment, leader)))
        {
            var model = new DemandModel(layout);
            Dictionary<double, Demand> shared = [];
            foreach (ResourceModel rung in ResourceList.Of(layout))
            {
                if (CeilingOf(rung, model, shared) is { } ceiling
                    && (!lowest.TryGetValue(ceiling.Resource, out Ceiling? known) || ceiling.Tps < known.Tps))
                    lowest[ceiling.Resource] = ceiling;
            }
        }
        return [.. lowest.Values.OrderBy(c => c.Tps).ThenBy(c => Resources.All.ToList().IndexOf(c.Resource))];
    }

    /// <summary>The lowest ceiling that limits commits; null when there is none.</summary>
    public static Ceiling? Lowest(ExperimentDefinition experiment) => Of(experiment).FirstOrDefault(c => c.BoundsCommits);

    /// <summary>The ceilings of some resources as <see cref="Of"/> gives them, lowest first, but only those below a rate. This is much
    /// cheaper than the whole ladder.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="tps">Transactions per second of the whole network; positive.</param>
    /// <param name="resources">Names from <see cref="Resources.All"/>, other than memory and the cores and NICs of hosts.</param>
    public static IReadOnlyList<Ceiling> Below(ExperimentDefinition experiment, double tps, params string[] resources)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(resources);
        List<Ceiling> below = [];
        foreach (Layout layout in Layout.LeaderKinds(experiment).Select(leader => new Layout(experiment, leader)))
        {
            var model = new DemandModel(layout);
            Demand demand = model.At(tps);
            below.AddRange(ResourceList.Of(layout).Where(r => resources.Contains(r.Resource)).Take(resources.Length)
                .Where(r => r.Use(demand) > 1).Select(r => CeilingOf(r, model, [])).OfType<Ceiling>());
        }
        return [.. below.OrderBy(c => c.Tps).DistinctBy(c => c.Resource)];
    }

    /// <summary>The resources whose ceiling lies below a rate, most overloaded first, with the share of each that the rate uses.</summary>
    internal static IReadOnlyList<(ResourceModel Rung, double Use)> Overloads(ExperimentDefinition experiment, double tps, double above = 1)
    {
        Dictionary<string, (ResourceModel Rung, double Use)> worst = new(StringComparer.Ordinal);
        foreach (Layout layout in Layout.LeaderKinds(experiment).Select(leader => new Layout(experiment, leader)))
        {
            Demand demand = new DemandModel(layout).At(tps);
            foreach (ResourceModel rung in ResourceList.Of(layout))
            {
                double use = (rung.UseWithoutRefusals ?? rung.Use)(demand);
                if (use > above + 1e-9 && use > worst.GetValueOrDefault(rung.Resource).Use)
                    worst[rung.Resource] = (rung, use);
            }
        }
        return [.. worst.Values.OrderByDescending(w => w.Use)];
    }

    /// <summary>Bisects on a logarithmic scale until the secant method can take over; use rises with the rate.</summary>
    /// <param name="rung">The resource.</param>
    /// <param name="model">Gives the demand at a rate.</param>
    /// <param name="shared">The demands at the rates of bisection, most of which other resources try, too.</param>
    private static Ceiling? CeilingOf(ResourceModel rung, DemandModel model, Dictionary<double, Demand> shared)
    {
        bool Fits(double rate) => rung.Use(shared.TryGetValue(rate, out Demand? known) ? known : shared[rate] = model.At(rate)) < 1;
        if (Fits(TpsMax))
            return null;
        (double low, double high) = (TpsMin, TpsMax);
        while (high / low > Bracket)
        {
            double middle = Math.Sqrt(low * high);
            (low, high) = Fits(middle) ? (middle, high) : (low, middle);
        }
        double full = Saturation.Rate(rate => rung.Use(model.At(rate)), low, (low, high), Grid);
        double tps = TpsMin * Math.Exp(Math.Floor(Math.Log(Math.Clamp(full, low, high) / TpsMin) / Grid) * Grid);
        Demand demand = model.At(tps);
        return new Ceiling
        {
            Resource = rung.Resource,
            Where = rung.Where(demand),
            Tps = tps <= TpsMin * (1 + 1e-6) ? 0 : tps,
            Formula = rung.Formula(demand),
            Law = rung.Law,
            Keys = rung.Keys,
            BoundsCommits = rung.BoundsCommits,
        };
    }
}
