using System.Globalization;
using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.History.Regression;

/// <summary>Compares a run with a recorded one. Pure.</summary>
public static class GoldenComparison
{
    /// <summary>Lists the differences, one per line; empty if there are none. Another version or commit is no difference, but is named
    /// first if there is one.</summary>
    /// <param name="stored">The recorded results.</param>
    /// <param name="now">The new results.</param>
    /// <param name="tolerance">If set, only the figures are compared, and this relative difference is allowed.</param>
    public static IReadOnlyList<string> Differences(Golden stored, Golden now, double? tolerance)
    {
        List<string> figures = [.. Figures(stored, now, tolerance ?? 0)];
        if (figures.Count == 0 && stored.Application == now.Application
            && (tolerance is not null || (stored.TraceHash == now.TraceHash && FirstDifferingBlock(stored.Blocks, now.Blocks) < 0)))
            return [];
        // Another release resolves the same file to other defaults and costs. Those keys are the likely cause of changed figures.
        bool listsKeys = tolerance is null || stored.Version != now.Version;
        return
        [
            .. Origin(stored, now),
            .. listsKeys ? Keys(stored, now) : [],
            .. figures,
            .. tolerance is null ? FirstBlock(stored.Blocks, now.Blocks) : [],
        ];
    }

    /// <summary>Index of the first block that differs, from 0; negative if all are equal.</summary>
    public static int FirstDifferingBlock(IReadOnlyList<GoldenBlock> stored, IReadOnlyList<GoldenBlock> now)
    {
        int block = 0;
        while (block < stored.Count && block < now.Count && stored[block].Matches(now[block]))
            block++;
        return block == stored.Count && block == now.Count ? -1 : block;
    }

    private static IEnumerable<string> Origin(Golden stored, Golden now)
    {
        if (stored.Application != now.Application)
            yield return $"application: was {stored.Application ?? Payments.OwnName}, is {now.Application ?? Payments.OwnName}";
        if (stored.Version != now.Version)
        {
            yield return $"recorded by version {ProgramRelease.TextOf(stored.Version, stored.Commit)}, " +
                $"this is version {ProgramRelease.TextOf(now.Version, now.Commit)}";
            yield return "a release can change the model and the reference costs: read \"Changed results\" in CHANGELOG.md";
        }
        else if (stored.Commit is not null && now.Commit is not null && stored.Commit != now.Commit)
        {
            yield return $"recorded by commit {stored.Commit}, this is commit {now.Commit}";
        }
        if (stored.ReferenceCosts is { } table && table != ReferenceCostLines.TableName)
            yield return $"reference cost table: was {table}, is {ReferenceCostLines.TableName}";
    }

    private static IEnumerable<string> Figures(Golden stored, Golden now, double tolerance)
    {
        foreach ((string name, double? before) in stored.Figures)
        {
            if (!now.Figures.TryGetValue(name, out double? after))
            {
                yield return $"figure {name}: was {Text(before)}, is no longer measured";
                continue;
            }
            if (Same(before, after, tolerance))
                continue;
            string change = before is { } b && after is { } a && b != 0
                ? string.Create(CultureInfo.InvariantCulture, $" ({(a - b) / Math.Abs(b):+0.###%;-0.###%;under 0.001%})") : "";
            yield return $"figure {name}: was {Text(before)}, is {Text(after)}{change}";
        }
    }

    private static bool Same(double? before, double? after, double tolerance)
    {
        if (before is not { } b || after is not { } a)
            return before == after;
        return Math.Abs(a - b) <= tolerance * Math.Abs(b);
    }

    private static IEnumerable<string> Keys(Golden stored, Golden now)
    {
        SortedDictionary<string, string> before = ResolvedKeys.Of(stored.Scenario);
        SortedDictionary<string, string> after = ResolvedKeys.Of(now.Scenario);
        if (stored.ReferenceCosts is { } table)
            ReferenceCostLines.Restore(before, table, after);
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
