using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Uncertainty;

/// <summary>Finds the uncertain inputs among the costs: those with an uncertainty of their own or from <c>machine.uncertainty</c>.
/// Costs with a range are left out, because they already are uncertain inputs.</summary>
internal static class CostInputs
{
    /// <summary>The uncertain inputs, sorted by the name of the cost. Costs of 0 are left out.</summary>
    public static IEnumerable<DrawnInput> Of(KeyValues root, CostTable costs, InputList stated)
    {
        KeyValues table = root.Get(ScenarioKeys.Costs);
        SignatureScheme scheme = root.Get(ScenarioKeys.Crypto).Get(NodeKeys.Scheme);
        foreach ((string name, double uncertainty) in costs.Uncertainties.OrderBy(u => u.Key, StringComparer.Ordinal))
        {
            (Key key, KeyValues group) = Place(table, name, scheme);
            string path = group.PathOf(key);
            if (stated.Has(path) || Stated(group, key) is not { } value)
                continue;
            if (Form(key).Spread(value, uncertainty, path, group.At(key)) is { } input)
                yield return value.Source is null ? input with { Input = input.Input with { Source = "machine.uncertainty" } } : input;
        }
    }

    /// <summary>The factor on the times of a user's application, if it is uncertain. Guessed times may be ten times too high or too
    /// low.</summary>
    public static IEnumerable<DrawnInput> OfApplication(KeyValues root, ExperimentDefinition experiment, InputList stated)
    {
        const double UncertaintyOfGuess = 9;
        KeyValues table = root.Get(ScenarioKeys.Costs);
        string path = KeyValues.Join(table.PathOf(CostKeys.Application), ApplicationCostKeys.Factor.Name);
        if (experiment.OwnApplication() is null || stated.Has(path))
            yield break;
        Stated<double> factor = ApplicationCosts.FactorIn(table);
        (double uncertainty, string source) = experiment.Costs.ApplicationGuess is null
            ? ((factor.Uncertainty ?? 0) + experiment.Machine.Uncertainty, factor.Source ?? "machine.uncertainty")
            : (UncertaintyOfGuess, "guess: this version of the application was not timed");
        if (uncertainty == 0)
            yield break;
        yield return ApplicationCostKeys.FactorShape.Spread(
            factor with { Source = source }, uncertainty, path, root.At(ScenarioKeys.Application))!;
    }

    private static (Key Key, KeyValues Group) Place(KeyValues table, string name, SignatureScheme scheme)
    {
        if (name == CostKeys.VerifySignature.Name && table.Get(CostKeys.VerifySignature).Group is { } byScheme)
            return (CostKeys.BySchemeKeys[CostKeys.Schemes.Select(s => s.Scheme).ToList().IndexOf(scheme)], byScheme);
        return (CostKeys.Costs.First(k => k.Name == name), table);
    }

    private static IStated? Stated(KeyValues group, Key key) => group.Value(key) switch
    {
        IStated stated => stated,
        Either<Stated<double>> { Scalar: { } same } => same,
        _ => null,
    };

    private static IStatedShape Form(Key key) => key.Form as IStatedShape ?? CostKeys.CpuCost;
}
