using System.Globalization;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Sweeps;

/// <summary>Reads what a sweep varies: all combinations of listed values, a list of combinations, or combinations drawn from
/// ranges.</summary>
/// <param name="scenario">The scenario to vary, as <see cref="ScenarioReader"/> takes it.</param>
/// <param name="context">Receives errors.</param>
internal sealed class SweepMatrix(string scenario, ReadContext context)
{
    /// <summary>Most keys that a sweep varies. Each is a column of its table.</summary>
    private const int KeysMax = 1_000;

    private static readonly string Vary = SweepKeys.Vary.Name;

    /// <summary>Returns the number of combinations, without creating them.</summary>
    public static long Count(SourceNode vary, int? samples)
    {
        if (vary is SequenceNode list)
            return list.Items.Count;
        decimal product = 1;
        foreach (MappingEntry entry in ((MappingNode)vary).Entries)
            product = Math.Min(long.MaxValue, product * Math.Max(1, (entry.Value as SequenceNode)?.Items.Count ?? 1));
        return samples ?? (long)product;
    }

    /// <summary>Returns the combinations, each with the keys that it sets; null if there are errors.</summary>
    /// <param name="vary">The content of <c>vary</c>.</param>
    /// <param name="samples">How many combinations to draw; null to use the listed values.</param>
    public IReadOnlyList<IReadOnlyList<MappingEntry>>? Read(SourceNode vary, int? samples)
    {
        IEnumerable<MappingNode> groups = vary is SequenceNode items ? items.Items.OfType<MappingNode>() : [(MappingNode)vary];
        if (groups.SelectMany(g => g.Entries).DistinctBy(e => e.Key.Text).Skip(KeysMax).Any()
            || groups.Any(g => g.Entries.Count > KeysMax))
        {
            context.Errors.Add(vary, Vary, $"more than {KeysMax} keys vary; set all items of a list with `[*]`, or split the sweep");
            return null;
        }
        int before = context.Errors.Count;
        IReadOnlyList<IReadOnlyList<MappingEntry>> combinations = vary switch
        {
            SequenceNode list => Listed(list, samples),
            MappingNode keys when samples is { } count => Drawn(keys, count),
            MappingNode keys => Grid(keys),
            _ => [],
        };
        RefuseContradictions(combinations);
        return context.Errors.Count == before ? combinations : null;
    }

    /// <summary>The path that an entry sets.</summary>
    public static string PathOf(MappingEntry entry) => entry.Key.Text.Trim();

    private List<IReadOnlyList<MappingEntry>> Listed(SequenceNode list, int? samples)
    {
        if (samples is not null)
            context.Errors.Add(list, Vary, "`samples` draws values from ranges, but this list has complete combinations; remove `samples`");
        List<IReadOnlyList<MappingEntry>> combinations = [];
        for (int i = 0; i < list.Items.Count; i++)
        {
            string path = $"{Vary}[{i}]";
            if (list.Items[i] is not MappingNode { Entries.Count: > 0 } combination)
            {
                context.Errors.Add(list.Items[i], path, $"{list.Items[i].Kind} was found where a combination such as "
                    + "`{ batching.maxDelay: 5ms, network: lan-1g }` was expected");
                continue;
            }
            RequireOnce(combination, path);
            combinations.Add(combination.Entries);
        }
        return combinations;
    }

    private List<IReadOnlyList<MappingEntry>> Grid(MappingNode keys)
    {
        RequireOnce(keys, Vary);
        List<MappingEntry[]> choices = [];
        foreach (MappingEntry entry in keys.Entries)
        {
            if (ValuesOf(entry, "a range needs `samples`, the number of combinations to draw") is { } values)
                choices.Add([.. values.Select(v => entry with { Value = v })]);
        }
        return [.. Enumerable.Range(0, choices.Aggregate(1, (count, c) => count * c.Length)).Select(Combination)];

        // The values are the digits of the number, so the last key changes fastest.
        MappingEntry[] Combination(int number)
        {
            var combination = new MappingEntry[choices.Count];
            for (int i = choices.Count - 1; i >= 0; i--)
            {
                combination[i] = choices[i][number % choices[i].Length];
                number /= choices[i].Length;
            }
            return combination;
        }
    }

    /// <summary>The listed values of a key; null if there are errors.</summary>
    private IReadOnlyList<SourceNode>? ValuesOf(MappingEntry entry, string rangeError)
    {
        if (entry.Value is SequenceNode { Items.Count: > 0 } list)
            return list.Items;
        string example = entry.Value is ScalarNode { IsNull: false } scalar ? $"[{ScalarNode.Shorten(scalar.Text)}]" : "[5ms, 10ms]";
        context.Errors.Add(entry.Value, KeyValues.Join(Vary, entry.Key.Text), UncertainForm.IsRanged(entry.Value) ? rangeError
            : entry.Value is SequenceNode ? "the list is empty, so there is nothing to run; add a value or remove the key"
            : $"{entry.Value.Kind} was found where a list of values such as `{example}` was expected");
        return null;
    }

    private List<IReadOnlyList<MappingEntry>> Drawn(MappingNode keys, int samples)
    {
        RequireOnce(keys, Vary);
        if (!keys.Entries.Any(e => UncertainForm.IsRanged(e.Value)))
            context.Errors.Add(keys, Vary, "`samples` draws values from ranges, but no key has one; write one such as "
                + "`{ range: [2ms, 50ms] }`, or remove `samples`");
        IReadOnlyList<IReadOnlyList<double>> points = LatinHypercube.Draw(samples, [.. keys.Entries.Select(PathOf)]);
        Func<double, SourceNode>?[] values = [.. keys.Entries.Select(ValueAt)];
        return values.Contains(null) ? []
            : [.. points.Select(p => (MappingEntry[])[.. keys.Entries.Select((e, i) => e with { Value = values[i]!(p[i]) })])];
    }

    /// <summary>Returns the value of a key at a coordinate in (0, 1); null if there are errors.</summary>
    private Func<double, SourceNode>? ValueAt(MappingEntry entry)
    {
        if (!UncertainForm.IsRanged(entry.Value))
            return ValuesOf(entry, "") is { } listed ? at => listed[(int)(at * listed.Count)] : null;
        // The scenario reader knows the unit and the limits of the key, so it reads the range like that of an uncertain value.
        MappingEntry uncertain = entry with { Value = Completed((MappingNode)entry.Value) };
        ReadContext? read = null;
        ScenarioReading reading = ScenarioReader.Read(scenario, (tree, inner) =>
        {
            read = inner;
            return ScenarioOverride.Apply(tree, uncertain, inner);
        }, Catalog.BuiltIn);
        if (!reading.IsValid)
        {
            context.Errors.Add(reading.Errors);
            return null;
        }
        if (read!.Inputs.Inputs.FirstOrDefault(i => i.Input.Path == PathOf(entry).Replace("[*]", "[0]", StringComparison.Ordinal))
            is { } input)
            return at => new ScalarNode(entry.Value.File, entry.Value.Line, entry.Value.Column, input.TextAt(at), true);
        context.Errors.Add(entry.Value, KeyValues.Join(Vary, entry.Key.Text), "this key takes no range; list its values");
        return null;
    }

    /// <summary>Adds the keys that an uncertain value of a scenario needs, and a sweep does not.</summary>
    private static MappingNode Completed(MappingNode range)
    {
        ScalarNode Text(string text) => new(range.File, range.Line, range.Column, text, true);
        List<MappingEntry> entries = [.. range.Entries];
        if (range.Find(UncertainForm.Value) is null
            && (range.Find(UncertainForm.Range) ?? range.Find(UncertainForm.Among)) is SequenceNode { Items: [var first, ..] })
            entries.Insert(0, new MappingEntry(Text(UncertainForm.Value), first));
        if (range.Find(UncertainForm.Source) is null)
            entries.Add(new MappingEntry(Text(UncertainForm.Source), Text("the sweep")));
        return range with { Entries = entries };
    }

    /// <summary>Refuses a key that the value of another key also sets, because one of the two values would have no effect.</summary>
    private void RefuseContradictions(IReadOnlyList<IReadOnlyList<MappingEntry>> combinations)
    {
        foreach ((MappingEntry outer, MappingEntry inner) in combinations
            .SelectMany(Nested).Where(p => Sets(p.Outer, p.Inner)).DistinctBy(p => (p.Inner.Key.Line, p.Inner.Key.Column)))
        {
            context.Errors.Add(inner.Key, KeyValues.Join(Vary, inner.Key.Text),
                $"the value of `{PathOf(outer)}` in line {outer.Value.Line} also sets this key; set it in one place");
        }
    }

    /// <summary>The pairs of keys in which the path of one begins with that of the other.</summary>
    private static IEnumerable<(MappingEntry Outer, MappingEntry Inner)> Nested(IReadOnlyList<MappingEntry> combination)
    {
        ILookup<string, MappingEntry> byPath = combination.ToLookup(e => string.Join('.', Steps(e)), StringComparer.Ordinal);
        return from inner in combination
               let steps = Steps(inner)
               from length in Enumerable.Range(0, Math.Min(steps.Length, YamlTree.MaxDepth))
               from outer in byPath[string.Join('.', steps[..length])]
               select (outer, inner);
    }

    private static bool Sets(MappingEntry outer, MappingEntry inner)
    {
        string[] above = Steps(outer), below = Steps(inner);
        return above.Length < below.Length && below.Take(above.Length).SequenceEqual(above, StringComparer.Ordinal)
            && below.Skip(above.Length).Aggregate((SourceNode?)outer.Value, (node, step) => node switch
            {
                MappingNode map => map.Find(step),
                SequenceNode list when int.TryParse(step, CultureInfo.InvariantCulture, out int index) =>
                    list.Items.ElementAtOrDefault(index),
                _ => null,
            }) is not null;
    }

    private static string[] Steps(MappingEntry entry) => PathOf(entry).Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Refuses keys that a combination sets twice, and the seed.</summary>
    private void RequireOnce(MappingNode keys, string path)
    {
        Dictionary<string, int> lines = [];
        foreach (MappingEntry entry in keys.Entries)
        {
            string name = PathOf(entry), at = KeyValues.Join(path, entry.Key.Text);
            string steps = string.Join('.', Steps(entry));
            if (!lines.TryAdd(steps, entry.Key.Line))
                context.Errors.Add(entry.Key, at, $"`{name}` already has values in line {lines[steps]}; write each key once");
            if (name == ScenarioKeys.Seed.Name)
                context.Errors.Add(entry.Key, at, "seeds are listed under `seeds`, beside `vary`");
        }
    }
}
