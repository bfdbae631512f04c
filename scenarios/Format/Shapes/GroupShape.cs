using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of a group of keys. Unknown, missing and duplicate keys are errors.</summary>
internal sealed class GroupShape : Shape<KeyValues>
{
    /// <summary>Messages list all keys of groups up to this size.</summary>
    private const int SmallGroup = 3;

    private static readonly SourceFile Defaults = new("default", null);

    /// <summary>The parsed texts of defaults. Their values are not kept, because builders change groups.</summary>
    private static readonly ConcurrentDictionary<string, SourceNode?> DefaultNodes = new(StringComparer.Ordinal);

    private Dictionary<string, Key>? _byName;

    /// <summary>Declares a group.</summary>
    /// <param name="term">Name with its article for messages, such as "a stage".</param>
    /// <param name="keys">Keys in the order of a resolved file.</param>
    public GroupShape(string term, params Key[] keys)
    {
        (Noun, Keys) = (term, keys);
    }

    /// <summary>Name with its article, for messages.</summary>
    public string Noun { get; }

    /// <summary>Keys in the order of a resolved file.</summary>
    public IReadOnlyList<Key> Keys { get; }

    /// <summary>Whether a resolved file writes the group on one line.</summary>
    public bool Flow { get; init; }

    /// <summary>Whether the group is not part of a scenario. Messages about unknown keys then do not suggest keys of scenarios.</summary>
    public bool IsApart { get; init; }

    /// <summary>Whether a key has an effect, given the other values of the group. A resolved file leaves out the defaults of the others,
    /// because the program refuses them as soon as a file contains them.</summary>
    public Func<KeyValues, Key, bool> Applies { get; init; } = (_, _) => true;

    /// <inheritdoc/>
    public override string Expected => (Noun.StartsWith("the ", StringComparison.Ordinal) ? "a group" : Noun)
        + $" with keys such as `{Keys[0].Name}`";

    /// <inheritdoc/>
    public override string Term => "group";

    /// <inheritdoc/>
    public override IEnumerable<(string Suffix, GroupShape Group)> Groups => [("", this)];

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, [NotNullWhen(true)] out KeyValues? value)
    {
        value = null;
        if (node is not MappingNode map)
            return Refuse(node, path, context);
        int before = context.Errors.Count;
        value = ReadPartly(map, path, context);
        return context.Errors.Count == before;
    }

    /// <summary>The key with a name; null if the group has none.</summary>
    public Key? Find(string name) => (_byName ??= Keys.ToDictionary(k => k.Name, StringComparer.Ordinal)).GetValueOrDefault(name);

    /// <summary>Reads all valid keys, and adds an error for each of the others.</summary>
    public KeyValues ReadPartly(MappingNode map, string path, ReadContext context)
    {
        KeyValues values = new(this, map, path);
        Dictionary<string, int> lines = new(map.Entries.Count, StringComparer.Ordinal);
        foreach (MappingEntry entry in map.Entries)
        {
            string name = entry.Key.Text;
            string keyPath = KeyValues.Join(path, ScalarNode.Shorten(name));
            Key? key = Find(name);
            if (!lines.TryAdd(name, entry.Key.Line))
                context.Errors.Add(entry.Key, keyPath, $"duplicate key; the first is in line {lines[name]}");
            else if (key is null) // Errors beyond the limit are only counted, and the search for a similar name is slow.
                context.Errors.Add(entry.Key, keyPath, context.Errors.Count > ScenarioErrors.Limit ? "unknown key" : UnknownKey(name));
            else
                ReadKey(values, key, entry, keyPath, context);
        }
        foreach (Key key in Keys.Where(k => !lines.ContainsKey(k.Name)))
        {
            if (key.IsRequired)
                context.Errors.Add(map, KeyValues.Join(path, key.Name), $"the key is missing; it takes {key.Form.Expected}");
            else if (key.Default is not null)
                values.Set(key, ReadDefault(key, path, context), null);
        }
        return values;
    }

    /// <inheritdoc/>
    public override OutputNode Write(KeyValues value) => new OutputMapping(
        [.. Keys.Where(k => k.Support == Support.Full && value.Has(k) && (value.IsWritten(k) || Applies(value, k)))
            .Select(k => new KeyValuePair<string, OutputNode>(k.Name, k.Form.WriteAny(value.Value(k))))
            .Where(e => e.Value is not OutputMapping { Entries.Count: 0 })],
        Flow);

    /// <inheritdoc/>
    public override JsonObject Schema()
    {
        JsonObject properties = [];
        foreach (Key key in Keys.Where(k => k.Support != Support.None))
            properties[key.Name] = KeySchema(key);
        JsonObject schema = new() { ["type"] = "object", ["properties"] = properties, ["additionalProperties"] = false };
        JsonArray required = [.. Keys.Where(k => k.IsRequired).Select(k => (JsonNode)k.Name)];
        if (required.Count > 0)
            schema["required"] = required;
        return schema;
    }

    private static JsonObject KeySchema(Key key)
    {
        JsonObject schema = key is { Support: Support.DefaultOnly, Default: not null } && !key.Form.Groups.Any()
            ? new JsonObject { ["const"] = DefaultJson(key.Default) }
            : key.Form.Schema();
        schema["description"] = key.Meaning;
        if (key.Default is not null && !key.Form.Groups.Any() && schema["const"] is null)
            schema["default"] = DefaultJson(key.Default);
        return schema;
    }

    private static JsonNode DefaultJson(string text) => text switch
    {
        "true" => true,
        "false" => false,
        _ when long.TryParse(text, out long whole) => whole,
        _ when decimal.TryParse(text, out decimal number) => number,
        _ => text,
    };

    private string UnknownKey(string name)
    {
        if (name == "<<")
            return "merge keys are not supported; write the keys out";
        if (name is "rate" or "tps" && Find(WorkloadKeys.Stages.Name) == WorkloadKeys.Stages)
            return "unknown key; give `run` or `compare` the option `--rate 50K`, or write `stages: [ { rate: 50K/s, for: rest } ]`";
        if (name is "reads" or "readShare" or "readRatio" && Find(WorkloadKeys.Queries.Name) == WorkloadKeys.Queries)
        {
            return "unknown key; state reads as queries for each transaction: if 70 % of all requests are reads, "
                + "set `workload.queries.perTransaction` to 2.33, which is 70 / 30";
        }
        string near = NearestName.Hint(name, Keys.Select(k => k.Name));
        if (near.Length > 0)
            return "unknown key" + near;
        IReadOnlyList<string> elsewhere = IsApart ? [] : KeyPaths.Of(name);
        return elsewhere.Count == 1 && Keys.Count > SmallGroup
            ? $"unknown key; did you mean `{elsewhere[0]}`?"
            : $"unknown key; {Noun} takes {NearestName.List(Keys.Select(k => k.Name))}";
    }

    private void ReadKey(KeyValues values, Key key, MappingEntry entry, string path, ReadContext context)
    {
        if (key.Support == Support.None)
        {
            context.Errors.Add(entry.Key, path, $"`{key.Name}` is not supported yet; remove it");
            return;
        }
        if (entry.Value is ScalarNode { IsNull: true })
        {
            context.Errors.Add(entry.Value.File.IsOverride ? entry.Value : entry.Key, path,
                $"the key has no value; it takes {key.Form.Expected}");
            return;
        }
        if (!context.TryRead(key.Form, entry.Value, path, out object? value))
        {
            // Keep the valid keys of the group: later checks use them.
            if (value is KeyValues group)
                values.Set(key, group, entry.Value);
            else if (value is not null)
                values.SetPart(key, value);
            return;
        }
        if (key.Support == Support.DefaultOnly && !IsDefault(key, value, path, context))
        {
            string given = entry.Value is ScalarNode written ? written.Text : YamlText.Inline(key.Form.WriteAny(value));
            context.Errors.Add(entry.Value, path,
                $"`{key.Name}: {ScalarNode.Shorten(given)}` is not supported yet; this version takes `{key.Default}`");
            return;
        }
        values.Set(key, value, entry.Value);
    }

    /// <summary>Whether a value is the default of its key.</summary>
    internal static bool IsDefault(Key key, object? value, string path, ReadContext context) =>
        YamlText.Inline(key.Form.WriteAny(value)) == YamlText.Inline(key.Form.WriteAny(ReadDefault(key, path, context)));

    /// <summary>Reads the default value of a key.</summary>
    internal static object? ReadDefault(Key key, string path, ReadContext context)
    {
        ScenarioErrors errors = new();
        SourceNode? node = DefaultNodes.GetOrAdd(key.Default!, static (text, found) => YamlTree.Load(text, Defaults, found), errors);
        ReadContext apart = context with { Errors = errors };
        if (node is null || !apart.TryRead(key.Form, node, KeyValues.Join(path, key.Name), out object? value))
            throw new InvalidOperationException($"The default of {key.Name} is wrong: {string.Join("; ", errors.ToList())}");
        return value;
    }
}
