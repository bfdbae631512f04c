using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Sweeps;

/// <summary>Shape of a seed, a range of seeds such as <c>1..5</c>, or a list of seeds.</summary>
internal sealed class SeedsShape : Shape<IReadOnlyList<ulong>>
{
    private const int SeedsMax = 1_000_000;

    private static readonly SeedShape One = new();

    /// <inheritdoc/>
    public override string Expected => "a seed such as `42`, a range such as `1..5`, or a list of seeds";

    /// <inheritdoc/>
    public override string Term => "seed, range or list";

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, [NotNullWhen(true)] out IReadOnlyList<ulong>? value)
    {
        value = null;
        if (node is SequenceNode { Items.Count: > 0 } list)
            return TryReadList(list, path, context, out value);
        if (node is not ScalarNode { Plain: true } scalar || scalar.Text.Split("..") is not { Length: <= 2 } ends
            || !IsSeed(ends[0], out ulong first) || !IsSeed(ends[^1], out ulong last))
            return Refuse(node, path, context);
        if (first > last || last - first >= SeedsMax)
        {
            context.Errors.Add(node, path, first > last
                ? $"the range runs from {first} down to {last}; write the lower seed first: `{last}..{first}`"
                : $"the range has more than {NumberFormat.Count(SeedsMax)} seeds; write a shorter one");
            return false;
        }
        value = [.. Enumerable.Range(0, (int)(last - first) + 1).Select(i => first + (ulong)i)];
        return true;
    }

    /// <inheritdoc/>
    public override OutputNode Write(IReadOnlyList<ulong> value) => new OutputSequence([.. value.Select(One.Write)]);

    /// <inheritdoc/>
    public override JsonObject Schema() => new()
    {
        ["anyOf"] = new JsonArray(One.Schema(), new JsonObject { ["type"] = "string", ["pattern"] = @"^[0-9]+\.\.[0-9]+$" },
            new JsonObject { ["type"] = "array", ["items"] = One.Schema(), ["minItems"] = 1 }),
    };

    private static bool TryReadList(SequenceNode list, string path, ReadContext context, out IReadOnlyList<ulong>? value)
    {
        List<ulong> seeds = [];
        HashSet<ulong> seen = [];
        int before = context.Errors.Count;
        for (int i = 0; i < list.Items.Count; i++)
        {
            if (!One.TryRead(list.Items[i], $"{path}[{i}]", context, out ulong seed))
                continue;
            if (!seen.Add(seed))
                context.Errors.Add(list.Items[i], $"{path}[{i}]", $"seed {seed} is listed twice; remove one");
            seeds.Add(seed);
        }
        value = seeds;
        return context.Errors.Count == before;
    }

    private static bool IsSeed(string text, out ulong seed) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out seed);
}
