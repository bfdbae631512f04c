using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of <c>true</c> or <c>false</c>.</summary>
internal sealed class SwitchShape : ScalarShape<bool>
{
    /// <inheritdoc/>
    public override string Expected => "`true` or `false`";

    /// <inheritdoc/>
    public override string Term => "`true` or `false`";

    /// <inheritdoc/>
    public override bool TryReadValue(SourceNode node, string path, ReadContext context, out bool value)
    {
        value = node is ScalarNode { Plain: true, Text: "true" or "True" or "TRUE" };
        return value || node is ScalarNode { Plain: true, Text: "false" or "False" or "FALSE" } || Refuse(node, path, context);
    }

    /// <inheritdoc/>
    public override OutputNode Write(bool value) => new OutputScalar(value ? "true" : "false", false);

    /// <inheritdoc/>
    public override JsonObject ValueSchema() => new() { ["type"] = "boolean" };
}
