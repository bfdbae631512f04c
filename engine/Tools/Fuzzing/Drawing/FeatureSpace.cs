using System.Text.Json;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws the features of a seed. Each is drawn by itself, because most bugs lie where two features meet that nobody thought of
/// together. Rare features would still seldom meet, so each seed also has one pair for certain, and consecutive seeds take all pairs in
/// turn. Thread-safe.</summary>
public sealed class FeatureSpace
{
    private readonly Feature[] _always;
    private readonly Feature[] _possible;
    private readonly (Feature First, Feature Second)[] _pairs;

    private FeatureSpace(Feature[] always, IEnumerable<Feature> possible)
    {
        _always = always;
        _possible = [.. possible.Except(always).Order().Where(feature => AreCompatible(WithNeeds([.. always, feature])))];
        // In a fixed random order, so that a short campaign does not have the same feature in all its seeds.
        SeededGenerator order = new SeededGenerator(0).Derive("pairs");
        _pairs = [.. PairsOf(_possible).Where(pair => AreCompatible(WithNeeds([pair.First, pair.Second])))
            .OrderBy(_ => order.NextUInt64())];
    }

    /// <summary>The features of simulated scenarios.</summary>
    public static FeatureSpace Simulated { get; } = new([], Enum.GetValues<Feature>());

    /// <summary>The features of scenarios that execute a user's application, which decides itself whether it has records.</summary>
    public static FeatureSpace OfApplications { get; } =
        new([Feature.FullDetail, Feature.OwnApplication], Enum.GetValues<Feature>().Except([Feature.Records]));

    /// <summary>The features that real processes on two cores can run.</summary>
    internal static FeatureSpace Live { get; } = new([Feature.FullSize, Feature.Lag],
    [
        Feature.Archives, Feature.OrderedNonces, Feature.WholeCheckpoints, Feature.BalancesOnDisk, Feature.ShortLog, Feature.Flapping,
        Feature.Supermajority, Feature.LeaderBodies, Feature.Operations, Feature.ValidatorsAdmit, Feature.SlimNodesAdmit,
    ]);

    /// <summary>The number of pairs that can meet. So many consecutive seeds have all of them.</summary>
    public int Pairs => _pairs.Length;

    /// <summary>Names the pairs that can meet, but do in none of some seeds.</summary>
    public IReadOnlyList<string> NeverMetIn(IEnumerable<ulong> seeds)
    {
        HashSet<(Feature First, Feature Second)> unmet = [.. _pairs];
        foreach (ulong seed in seeds.TakeWhile(_ => unmet.Count > 0))
            unmet.ExceptWith(PairsOf([.. Of(seed).Order()]));
        return [.. unmet.Order().Select(pair => $"{NameOf(pair.First)} + {NameOf(pair.Second)}")];
    }

    /// <summary>Returns the features of a seed.</summary>
    internal IReadOnlySet<Feature> Of(ulong seed)
    {
        (Feature first, Feature second) = _pairs[seed % (ulong)_pairs.Length];
        HashSet<Feature> drawn = WithNeeds([.. _always, first, second]);
        SeededGenerator draws = new SeededGenerator(seed).Derive("features");
        foreach (Feature feature in _possible)
        {
            bool fits = FeatureRules.NeedsOf(feature).All(drawn.Contains) && !drawn.Any(other => FeatureRules.Exclude(feature, other));
            if (fits && draws.Derive(feature.ToString()).NextDouble() < FeatureRules.ChanceOf(feature))
                drawn.Add(feature);
        }
        return drawn;
    }

    private static string NameOf(Feature feature) => JsonNamingPolicy.KebabCaseLower.ConvertName(feature.ToString());

    private static HashSet<Feature> WithNeeds(Feature[] features) => [.. features, .. features.SelectMany(FeatureRules.NeedsOf)];

    private static bool AreCompatible(HashSet<Feature> features) =>
        !PairsOf([.. features]).Any(pair => FeatureRules.Exclude(pair.First, pair.Second));

    private static IEnumerable<(Feature First, Feature Second)> PairsOf(Feature[] features) =>
        features.SelectMany((first, place) => features.Skip(place + 1).Select(second => (first, second)));
}
