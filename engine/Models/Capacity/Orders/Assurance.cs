using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>How sure it is that a design meets its target after the stated loss, by closed forms.</summary>
/// <param name="Rates">The highest throughput in each draw of the uncertain inputs and the model's error, lowest first, in transactions per
/// second. It is 0 in a draw that misses the limit on finality, or is no valid scenario.</param>
/// <param name="Held">The number of draws that meet the target.</param>
/// <param name="Needed">The number that must; at least 1.</param>
/// <param name="Busiest">The resource of which the target uses the largest share; empty if it uses none.</param>
/// <param name="Utilisation">That share.</param>
/// <param name="Shortfall">Why the design does not qualify, as a clause; null if it does.</param>
public sealed record Assurance(IReadOnlyList<double> Rates, int Held, int Needed, string Busiest, double Utilisation, string? Shortfall)
{
    /// <summary>The rate that <see cref="Needed"/> draws reach; may be infinite.</summary>
    public double SafeTps => Rates[^Needed];

    /// <summary>Judges a design.</summary>
    /// <param name="plan">The design.</param>
    /// <param name="draws">Its scenario.</param>
    /// <param name="planner">Has the rules.</param>
    /// <param name="error">The error of the model; null if it is unknown.</param>
    public static Assurance Of(Plan plan, IScenarioDraws draws, Planner planner, ErrorFactors? error)
    {
        (PlanRules rules, double tps) = (planner.Rules, plan.Target.Tps);
        double near = planner.HighestOf(plan.Experiment, tps);
        double[] rates =
        [
            .. PlanChances.Rates(draws, drawn => planner.IsTimely(drawn) ? planner.HighestOf(drawn, near) : 0, error, plan.Experiment.Seed)
                .Concat(new double[PlanChances.RateDraws]).Take(PlanChances.RateDraws).Order(),
        ];
        (int held, int needed) = (rates.Count(rate => rate >= tps), Math.Max(1, (int)Math.Ceiling(rules.Confidence * rates.Length)));
        (string busiest, double use) = planner.Conditions(plan.Experiment).SelectMany(e => CeilingLadder.Overloads(e, tps, above: 0))
            .Select(o => (o.Rung.Resource, o.Use)).DefaultIfEmpty(("", 0)).MaxBy(o => o.Item2);
        string? shortfall = new DiskNeeds(plan.Experiment, tps, rules).Shortage(plan.Experiment.Deployment);
        if (use > rules.UtilisationMax)
        {
            shortfall ??= $"it keeps {busiest} {NumberFormat.Percent(use)} busy, and must stay below "
                + $"{NumberFormat.Percent(rules.UtilisationMax)}; it meets the target in {held} of {rates.Length} samples";
        }
        if (held < needed)
            shortfall ??= $"it meets the target in only {held} of {rates.Length} samples, and {needed} are needed";
        return new Assurance(rates, held, needed, busiest, use, shortfall);
    }
}
