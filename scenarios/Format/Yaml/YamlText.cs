using System.Text;

namespace Aurigraph.Scenarios.Yaml;

/// <summary>Writes values as YAML.</summary>
internal static class YamlText
{
    /// <summary>Writes a document.</summary>
    public static string Write(OutputMapping root)
    {
        StringBuilder text = new();
        Block(text, root, 0);
        return text.ToString();
    }

    /// <summary>Writes a value on one line.</summary>
    public static string Inline(OutputNode node) => node switch
    {
        // A final line break, as block scalars have it, is harmless only after a key on a line of its own.
        OutputScalar { Text: [.., '\n'] } scalar => YamlString.Quoted(scalar.Text),
        OutputScalar scalar => Scalar(scalar),
        OutputSequence list => list.Items.Count == 0 ? "[]" : "[" + string.Join(", ", list.Items.Select(Inline)) + "]",
        OutputMapping { Entries.Count: 0 } => "{}",
        OutputMapping map => "{ " + string.Join(", ", map.Entries.Select(e => $"{e.Key}: {Inline(e.Value)}")) + " }",
        _ => throw new InvalidOperationException($"Cannot write a {node.GetType().Name}."),
    };

    private static void Block(StringBuilder text, OutputMapping map, int indent)
    {
        foreach ((string key, OutputNode value) in map.Entries)
        {
            text.Append(' ', indent).Append(key).Append(':');
            switch (value)
            {
                case OutputMapping { Flow: false, Entries.Count: > 0 } inner:
                    text.Append('\n');
                    Block(text, inner, indent + 2);
                    break;
                case OutputSequence { Items.Count: > 0 } list when !list.Items.All(i => i is OutputSequence):
                    text.Append('\n');
                    foreach (OutputNode item in list.Items)
                        text.Append(' ', indent + 2).Append("- ").Append(Inline(item)).Append('\n');
                    break;
                case OutputScalar scalar:
                    text.Append(' ').Append(Scalar(scalar)).Append('\n');
                    break;
                default:
                    text.Append(' ').Append(Inline(value)).Append('\n');
                    break;
            }
        }
    }

    private static string Scalar(OutputScalar scalar) =>
        !scalar.Free || IsPlain(scalar.Text.EndsWith('\n') ? scalar.Text[..^1] : scalar.Text)
            ? scalar.Text : YamlString.Quoted(scalar.Text);

    private static bool IsPlain(string text) => text is [var first, ..] && char.IsAsciiLetter(first) && text[^1] != ' '
        && text.All(c => char.IsAsciiLetterOrDigit(c) || " ._/()<>=%+-".Contains(c, StringComparison.Ordinal))
        && text.ToLowerInvariant() is not ("true" or "false" or "null" or "yes" or "no" or "on" or "off" or "y" or "n");
}
