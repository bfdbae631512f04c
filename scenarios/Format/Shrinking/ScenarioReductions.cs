using System.Globalization;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shrinking;

/// <summary>Makes a scenario smaller in single steps: a shorter load, fewer faults, nodes, settings and transactions.</summary>
public static class ScenarioReductions
{
    /// <summary>Keys without which the scenario would not judge what it judged before.</summary>
    private static readonly string[] Kept =
    [
        ScenarioKeys.Schema.Name, ScenarioKeys.Name.Name, ScenarioKeys.Seed.Name, ScenarioKeys.Drain.Name, ScenarioKeys.Safety.Name,
        ScenarioKeys.Thresholds.Name, ScenarioKeys.Duration.Name, ScenarioKeys.Warmup.Name, ScenarioKeys.Storage.Name,
        ScenarioKeys.Application.Name,
    ];

    /// <summary>Numbers that a smaller case may have less of, by key.</summary>
    private static readonly string[] Amounts = ["duration", "warmup", "count", "rate", "clients", "keys", "nodes"];

    /// <summary>All steps that apply to a scenario, the most drastic first. A step may give an invalid scenario.</summary>
    /// <param name="yaml">The scenario, as in <see cref="ScenarioReading.OwnYaml"/>.</param>
    public static IReadOnlyList<Func<string>> Of(string yaml)
    {
        ScenarioErrors errors = new();
        if (YamlTree.Load(yaml, new SourceFile("scenario", null), errors) is not MappingNode root)
            throw new ArgumentException($"The scenario cannot be parsed: {errors.ToList()[0]}", nameof(yaml));
        List<Func<string>> steps = [];
        foreach ((SourceNode smaller, int _) in Lists(root, 0).Concat(Numbers(root, 0)).Concat(Keys(root, 0)).OrderBy(s => s.Depth))
            steps.Add(() => SourceText.Write((MappingNode)smaller));
        return steps;
    }

    /// <summary>Removes faults from a scenario.</summary>
    /// <param name="yaml">The scenario.</param>
    /// <param name="isRemoved">Whether to remove the fault at an index.</param>
    public static string WithoutFaults(string yaml, Func<int, bool> isRemoved)
    {
        var root = (MappingNode)YamlTree.Load(yaml, new SourceFile("scenario", null), new ScenarioErrors())!;
        return SourceText.Write(root with
        {
            Entries = [.. root.Entries.Select(e => e.Key.Text == ScenarioKeys.Faults.Name && e.Value is SequenceNode faults
                ? e with { Value = faults with { Items = [.. faults.Items.Where((_, i) => !isRemoved(i))] } } : e)],
        });
    }

    /// <summary>Removes parts of lists: halves, quarters, and so on, down to single items.</summary>
    private static IEnumerable<(SourceNode Node, int Depth)> Lists(SourceNode node, int depth)
    {
        if (node is SequenceNode list)
        {
            for (int size = list.Items.Count / 2; size > 0; size /= 2)
            {
                for (int from = 0; from < list.Items.Count; from += size)
                    yield return (list with { Items = [.. list.Items.Take(from), .. list.Items.Skip(from + size)] }, depth);
            }
        }
        foreach ((SourceNode smaller, int at) in Inside(node, depth, Lists))
            yield return (smaller, at);
    }

    /// <summary>Halves amounts.</summary>
    private static IEnumerable<(SourceNode Node, int Depth)> Numbers(SourceNode node, int depth)
    {
        if (node is MappingNode map)
        {
            for (int i = 0; i < map.Entries.Count; i++)
            {
                MappingEntry entry = map.Entries[i];
                if (!Amounts.Contains(entry.Key.Text) || entry.Value is not ScalarNode { Plain: true } amount)
                    continue;
                foreach (string less in Less(amount.Text))
                {
                    MappingEntry smaller = entry with { Value = amount with { Text = less } };
                    yield return (map with { Entries = Replaced(map.Entries, i, smaller) }, depth);
                }
            }
        }
        foreach ((SourceNode smaller, int at) in Inside(node, depth, Numbers))
            yield return (smaller, at);
    }

    /// <summary>Removes keys, so that their defaults apply.</summary>
    private static IEnumerable<(SourceNode Node, int Depth)> Keys(SourceNode node, int depth)
    {
        if (node is MappingNode map)
        {
            for (int i = 0; i < map.Entries.Count; i++)
            {
                if (depth > 0 || !Kept.Contains(map.Entries[i].Key.Text))
                    yield return (map with { Entries = [.. map.Entries.Take(i), .. map.Entries.Skip(i + 1)] }, depth);
            }
        }
        foreach ((SourceNode smaller, int at) in Inside(node, depth, Keys))
            yield return (smaller, at);
    }

    /// <summary>Applies steps to the parts of a node, apart from the keys that are kept.</summary>
    private static IEnumerable<(SourceNode Node, int Depth)> Inside(
        SourceNode node, int depth, Func<SourceNode, int, IEnumerable<(SourceNode Node, int Depth)>> steps)
    {
        if (node is MappingNode map)
        {
            for (int i = 0; i < map.Entries.Count; i++)
            {
                MappingEntry entry = map.Entries[i];
                if (depth == 0 && Kept.Contains(entry.Key.Text))
                    continue;
                foreach ((SourceNode inner, int at) in steps(entry.Value, depth + 1))
                    yield return (map with { Entries = Replaced(map.Entries, i, entry with { Value = inner }) }, at);
            }
        }
        else if (node is SequenceNode list)
        {
            for (int i = 0; i < list.Items.Count; i++)
            {
                foreach ((SourceNode smaller, int at) in steps(list.Items[i], depth + 1))
                    yield return (list with { Items = Replaced(list.Items, i, smaller) }, at);
            }
        }
    }

    private static T[] Replaced<T>(IReadOnlyList<T> items, int index, T item) => [.. items.Take(index), item, .. items.Skip(index + 1)];

    /// <summary>Returns smaller amounts with the same unit: 1, half, and one less.</summary>
    private static IEnumerable<string> Less(string text)
    {
        string digits = string.Concat(text.TakeWhile(c => char.IsAsciiDigit(c) || c == '.'));
        if (!decimal.TryParse(digits, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal amount) || amount <= 1)
            return [];
        return new[] { 1, Math.Floor(amount / 2), amount - 1 }.Where(a => a >= 1 && a < amount).Distinct()
            .Select(a => a.ToString(CultureInfo.InvariantCulture) + text[digits.Length..]);
    }
}
