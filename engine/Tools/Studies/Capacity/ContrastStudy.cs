using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios.Differences;

namespace Aurigraph.Studies.Capacity;

/// <summary>Finds out why a scenario sustains another load than the first one of its study. Like <c>compare</c>, it gives the first
/// scenario one difference at a time. Formulas pick the differences that matter, and only a thorough study simulates those.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="settings">The service level and the method.</param>
internal sealed class ContrastStudy(IProbeRunner runner, CapacitySettings settings)
{
    private const int ChangesMax = 4;

    /// <summary>Short runs do not resolve a smaller relative change.</summary>
    private const double EffectMin = 0.04;

    /// <summary>Runs the study.</summary>
    /// <param name="first">The first scenario.</param>
    /// <param name="knee">Its knee, transactions per second; above 0.</param>
    /// <param name="other">The other scenario.</param>
    /// <param name="cancellation">Cancels the study.</param>
    /// <returns>Null if no single difference has a clear effect.</returns>
    public async Task<ScenarioContrast?> FindAsync(LoadedScenario first, double knee, LoadedScenario other, CancellationToken cancellation)
    {
        Variant[] largest = await Task.Run(() => Largest(first, knee, other), cancellation).ConfigureAwait(false);
        Dictionary<string, Task<double>> references = new(StringComparer.Ordinal);
        ChangeEffect?[] effects = await Task.WhenAll([.. largest.Select(EffectAsync)]).ConfigureAwait(false);
        ChangeEffect[] clear = [.. effects.OfType<ChangeEffect>().OrderByDescending(effect => Math.Abs(effect.Gain))];
        return clear.Length == 0 ? null
            : new ScenarioContrast(first.Experiment.Name, other.Experiment.Name, clear) { IsSimulated = settings.IsThorough };

        async Task<ChangeEffect?> EffectAsync(Variant variant)
        {
            string needs = string.Join(' ', variant.Change.Needs);
            if (!references.TryGetValue(needs, out Task<double>? reference))
                references[needs] = reference = MeasureAsync(variant.Before, variant.BeforeTps, cancellation);
            Task<double> changed = MeasureAsync(variant.After, variant.AfterTps, cancellation);
            double[] loads = await Task.WhenAll(reference, changed).ConfigureAwait(false);
            double gain = (loads[1] / loads[0]) - 1;
            return double.IsFinite(gain) && Math.Abs(gain) >= EffectMin
                ? new ChangeEffect(variant.Change.Keys, variant.Change.From, variant.Change.To, gain) : null;
        }
    }

    private static Variant[] Largest(LoadedScenario first, double knee, LoadedScenario other)
    {
        ulong seed = first.Experiment.Seed;
        var difference = new ScenarioDifference(first.Reading, other.Reading, [seed]);
        return
        [
            .. (from change in difference.Changes
                let before = difference.With(change.Needs, seed)
                let after = difference.With([.. change.Needs, .. change.Keys], seed)
                let variant = new Variant(change, before, Calculated(before), after, Calculated(after))
                where variant.BeforeTps > 0 && variant.Effect >= EffectMin
                orderby variant.Effect descending
                select variant).Take(ChangesMax),
        ];

        double Calculated(ExperimentDefinition variant) => VariantLoad.Calculated(first.Experiment, knee, variant) ?? 0;
    }

    private Task<double> MeasureAsync(ExperimentDefinition variant, double guess, CancellationToken cancellation) =>
        guess > 0 && settings.IsThorough ? VariantLoad.SimulatedAsync(runner, settings.Conditions, variant, guess, cancellation)
            : Task.FromResult(guess);

    private sealed record Variant(
        KeyChange Change, ExperimentDefinition Before, double BeforeTps, ExperimentDefinition After, double AfterTps)
    {
        public double Effect => Math.Abs((AfterTps / BeforeTps) - 1);
    }
}
