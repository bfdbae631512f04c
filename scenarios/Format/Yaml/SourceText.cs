using Aurigraph.Units;

namespace Aurigraph.Scenarios.Yaml;

/// <summary>Writes a parsed text again, without its comments and line breaks.</summary>
internal static class SourceText
{
    /// <summary>Longest group on one line.</summary>
    private const int InlineMax = 110;

    /// <summary>Writes a document.</summary>
    public static string Write(MappingNode root) => YamlText.Write(new OutputMapping(Entries(root, isInline: false), false));

    /// <summary>Writes a value on one line. Text that is a value itself has no quotes.</summary>
    public static string Inline(SourceNode node) => node is ScalarNode scalar ? scalar.Text : YamlText.Inline(Of(node, isInline: true));

    private static IReadOnlyList<KeyValuePair<string, OutputNode>> Entries(MappingNode map, bool isInline) =>
        [.. map.Entries.Select(e => new KeyValuePair<string, OutputNode>(e.Key.Text, Of(e.Value, isInline)))];

    private static OutputNode Of(SourceNode node, bool isInline)
    {
        switch (node)
        {
            case ScalarNode scalar:
                // A value that needed no quotes on a line of its own may need them between brackets.
                return new OutputScalar(scalar.Text, !scalar.Plain || scalar.Text.Any(PrintableText.IsUnprintable)
                    || (isInline && scalar.Text.Any(c => c is ',' or '[' or ']' or '{' or '}' or '?')));
            case SequenceNode list:
                return new OutputSequence([.. list.Items.Select(i => Of(i, isInline: true))]);
            default:
                OutputMapping map = new(Entries((MappingNode)node, isInline: true), true);
                return isInline || YamlText.Inline(map).Length <= InlineMax
                    ? map : new OutputMapping(Entries((MappingNode)node, isInline: false), false);
        }
    }
}
