using System.Globalization;
using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.History.Regression;

/// <summary>Compares a run with a recorded one. Pure.</summary>
public static class GoldenComparison
{
    /// <summary>Lists the differences, one per line: first the figures, then their possible causes. Empty if the run
    /// <see cref="Passes"/>.</summary>
    /// <param name="stored">The recorded results.</param>
    /// <param name="now">The new results.</param>
    /// <param name="tolerance">If set, only the figures are compared, and this relative difference is allowed.</param>
    /// <param name="earlier">The run with the recorded reference cost table, if that table has changed.</param>
    public static IReadOnlyList<string> Differences(Golden stored, Golden now, double? tolerance, EarlierTableRun? earlier = null)
    {
        if (Passes(stored, now, tolerance))
            return [];
        // Another release resolves the same file to other defaults. Those keys are a likely cause of changed figures.
        bool listsKeys = tolerance is null || stored.Version != now.Version;
        return
        [
            .. Figures(stored, now, tolerance),
            .. Table(stored, tolerance, earlier),
            .. Origin(stored, now),
            // With the earlier table, only the costs that the user has changed differ.
            .. listsKeys ? Keys(stored, earlier?.Results ?? now) : [],
            .. tolerance is null ? FirstBlock(stored.Blocks, now.Blocks) : [],
        ];
    }

    /// <summary>Whether the application and the figures match, and without a tolerance also the trace. Another version, commit or
    /// cost table is no difference in itself.</summary>
    public static bool Passes(Golden stored, Golden now, double? tolerance) =>
        stored.Application == now.Application && !Figures(stored, now, tolerance).Any()
        && (tolerance is not null || (stored.TraceHash == now.TraceHash && FirstDifferingBlock(stored.Blocks, now.Blocks) < 0));

    /// <summary>Index of the first block that differs, from 0; negative if all are equal.</summary>
    public static int FirstDifferingBlock(IReadOnlyList<GoldenBlock> stored, IReadOnlyList<GoldenBlock> now)
    {
        int block = 0;
        while (block < stored.Count && block < now.Count && stored[block].Matches(now[block]))
            block++;
        return block == stored.Count && block == now.Count ? -1 : block;
    }

    /// <summary>The figure that needs the largest tolerance, and that tolerance; it may be infinite.</summary>
    internal static (string Figure, double Share) LargestChange(Golden stored, Golden now) => OfNetwork(stored)
        .Select(figure => (Figure: figure.Key, Share: Change(figure.Value, now.Figures.GetValueOrDefault(figure.Key))))
        .DefaultIfEmpty().MaxBy(change => change.Share);

    private static IEnumerable<string> Table(Golden stored, double? tolerance, EarlierTableRun? earlier)
    {
        if (earlier is not null)
            yield return earlier.Finding(stored, tolerance);
        else if (stored.ReferenceCosts is { } table && ReferenceCostLines.Of(stored) is null)
            yield return $"the reference cost table has changed, and this release does not have the recorded one ({table})";
    }

    private static IEnumerable<string> Origin(Golden stored, Golden now)
    {
        if (stored.Application != now.Application)
            yield return $"application: was {stored.Application ?? Payments.OwnName}, is {now.Application ?? Payments.OwnName}";
        if (stored.Version != now.Version)
        {
            yield return $"recorded by version {ProgramRelease.TextOf(stored.Version, stored.Commit)}, " +
                $"this is version {ProgramRelease.TextOf(now.Version, now.Commit)}";
            yield return "a release can change the model and the defaults: read \"Changed results\" in CHANGELOG.md";
        }
        else if (stored.Commit is not null && now.Commit is not null && stored.Commit != now.Commit)
        {
            yield return $"recorded by commit {stored.Commit}, this is commit {now.Commit}";
        }
    }

    private static IEnumerable<KeyValuePair<string, double?>> OfNetwork(Golden golden) =>
        golden.Figures.Where(figure => figure.Key != Golden.EventsFigure);

    private static IEnumerable<string> Figures(Golden stored, Golden now, double? tolerance)
    {
        foreach ((string name, double? before) in tolerance is null ? stored.Figures : OfNetwork(stored))
        {
            if (!now.Figures.TryGetValue(name, out double? after))
            {
                yield return $"figure {name}: was {Text(before)}, is no longer measured";
                continue;
            }
            if (Change(before, after) <= (tolerance ?? 0))
                continue;
            string change = before is { } b && after is { } a && b != 0
                ? string.Create(CultureInfo.InvariantCulture, $" ({(a - b) / Math.Abs(b):+0.###%;-0.###%;under 0.001%})") : "";
            yield return $"figure {name}: was {Text(before)}, is {Text(after)}{change}";
        }
    }

    /// <summary>The size of a change relative to the recorded value; infinite if that was 0, or if only one side has samples.</summary>
    private static double Change(double? before, double? after) =>
        before == after ? 0 : before is { } b && after is { } a ? Math.Abs((a - b) / b) : double.PositiveInfinity;

    private static IEnumerable<string> Keys(Golden stored, Golden now)
    {
        SortedDictionary<string, string> before = ResolvedKeys.Of(stored.Scenario);
        SortedDictionary<string, string> after = ResolvedKeys.Of(now.Scenario);
        if (stored.ReferenceCosts is not null)
            ReferenceCostLines.Restore(stored, before, after);
        foreach (string key in before.Keys.Union(after.Keys).Order(StringComparer.Ordinal))
        {
            string? old = before.GetValueOrDefault(key);
            string? @new = after.GetValueOrDefault(key);
            if (old != @new)
                yield return $"key {key}: was {old ?? "absent"}, is {@new ?? "absent"}";
        }
    }

    private static IEnumerable<string> FirstBlock(IReadOnlyList<GoldenBlock> stored, IReadOnlyList<GoldenBlock> now)
    {
        int block = FirstDifferingBlock(stored, now);
        if (block < 0)
            yield break;
        yield return $"first differing block: {block} of {stored.Count}";
        yield return $"  stored: {Text(stored, block)}";
        yield return $"  now:    {Text(now, block)}";
    }

    private static string Text(IReadOnlyList<GoldenBlock> blocks, int index) => index >= blocks.Count
        ? $"the trace ends after block {blocks.Count - 1}"
        : $"hash {blocks[index].Hash}, {blocks[index].Deliveries} deliveries, last at {new VirtualTime(blocks[index].At)}: " +
        blocks[index].Last;

    private static string Text(double? value) => value?.ToString("0.######", CultureInfo.InvariantCulture) ?? "no samples";
}
