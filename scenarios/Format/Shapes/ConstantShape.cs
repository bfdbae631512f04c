using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of a constant of the node with a lower value, such as <c>trailEntries=16</c>.</summary>
internal sealed class ConstantShape : Shape<LoweredConstant>
{
    private static readonly Dictionary<string, NodeConstant> ByName =
        Enum.GetValues<NodeConstant>().ToDictionary(LoweredConstant.NameOf, StringComparer.Ordinal);

    /// <inheritdoc/>
    public override string Expected => "a constant with a whole number, such as `trailEntries=16`";

    /// <inheritdoc/>
    public override string Term => "NAME=NUMBER";

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, out LoweredConstant value)
    {
        value = default;
        if (node is not ScalarNode scalar || scalar.Text.Split('=', StringSplitOptions.TrimEntries) is not [var name, var digits]
            || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int number))
            return Refuse(node, path, context);
        bool isKnown = ByName.TryGetValue(name, out NodeConstant constant);
        value = new LoweredConstant(constant, number);
        string? error = !isKnown ? $"the node has no constant `{name}`; use one of {string.Join(", ", ByName.Keys)}"
            : NodeConstants.ProblemOf(value) is { } needed ? $"`{name}` must be {needed}" : null;
        if (error is not null)
            context.Errors.Add(node, path, error);
        return error is null;
    }

    /// <inheritdoc/>
    public override OutputNode Write(LoweredConstant value) => new OutputScalar(value.ToString(), true);

    /// <inheritdoc/>
    public override JsonObject Schema() => new() { ["type"] = "string", ["pattern"] = "^[A-Za-z]+ *= *[0-9]+$" };
}
