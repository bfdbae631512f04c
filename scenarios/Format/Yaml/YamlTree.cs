using Aurigraph.Units;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Aurigraph.Scenarios.Yaml;

/// <summary>Parses YAML into a tree with positions. Size, depth and number of nodes are limited, and anchors, aliases and tags are
/// errors, so that a small file cannot expand into a large tree.</summary>
internal sealed class YamlTree
{
    /// <summary>Most characters in a file.</summary>
    public const int MaxCharacters = 4_000_000;

    /// <summary>Deepest nesting of lists and groups.</summary>
    public const int MaxDepth = 24;

    /// <summary>Most nodes in a file.</summary>
    public const int MaxNodes = 250_000;

    /// <summary>The error of a file without content. Devices and pipes count as empty.</summary>
    public const string Empty = "the file is empty or not a regular file";

    private const string Shrink = "check that it is the right file, or shorten its lists";

    /// <summary>Most characters of a message of the parser. Only one that quotes overlong input reaches this.</summary>
    private const int SentenceMax = 200;

    private readonly SourceFile _file;
    private readonly ScenarioErrors _errors;
    private Mark _last = new(0, 1, 1);
    private int _nodes;

    private YamlTree(SourceFile file, ScenarioErrors errors)
    {
        _file = file;
        _errors = errors;
    }

    /// <summary>Parses a text that must hold exactly one document. Adds an error and returns null on failure.</summary>
    public static SourceNode? Load(string text, SourceFile file, ScenarioErrors errors) => new YamlTree(file, errors).Load(text);

    private SourceNode? Load(string text)
    {
        if (text.Length > MaxCharacters)
            return Refuse(_last, $"the file has {text.Length} characters; at most {MaxCharacters} are read; {Shrink}");
        try
        {
            return Read(new Parser(new StringReader(text)));
        }
        catch (YamlException) when (Slip(text) is var (line, message))
        {
            return Refuse(new Mark(0, line, 1), message);
        }
        catch (YamlException e) when (e.Message.Contains("did not find expected ',' or", StringComparison.Ordinal))
        {
            return Refuse(e.End.Line == 0 ? _last : e.End,
                "not YAML: a list `[` or group `{` here or above lacks a `,` between its values, or is never closed");
        }
        catch (YamlException e)
        {
            return Refuse(e.End.Line == 0 ? _last : e.End, $"not YAML: {Sentence(e.Message)}");
        }
        catch (InvalidOperationException)
        {
            // The parser throws this if a list or group is not closed at the end of the file.
            return Refuse(_last, "not YAML: a list `[` or group `{` that starts here or above is never closed");
        }
    }

    private SourceNode? Read(Parser parser)
    {
        Next(parser);
        Next(parser);
        if (parser.Current is StreamEnd or null)
            return Refuse(new Mark(0, 1, 1), Empty);
        Next(parser);
        SourceNode? root = Node(parser, 0);
        if (root is null)
            return null;
        Next(parser);
        if (parser.Current is DocumentStart second)
            return Refuse(second.Start, "a second document starts here; a file holds exactly one");
        if (root is ScalarNode { IsNull: true })
            return Refuse(new Mark(0, 1, 1), Empty);
        return root;
    }

    private void Next(Parser parser)
    {
        if (parser.MoveNext() && parser.Current is { } current)
            _last = current.Start;
    }

    /// <summary>Reads the node that starts at the current event, and moves to the event after it.</summary>
    private SourceNode? Node(Parser parser, int depth)
    {
        if (parser.Current is not ParsingEvent start)
            return Refuse(_last, "not YAML: the file ends in the middle of a value");
        if (start is AnchorAlias)
            return Refuse(start.Start, "aliases (`*name`) are not supported; write the value out");
        if (start is NodeEvent { Anchor.IsEmpty: false })
            return Refuse(start.Start, "anchors (`&name`) are not supported; write the value out where it is used");
        if (start is NodeEvent { Tag.IsEmpty: false })
            return Refuse(start.Start, "tags (`!name`) are not supported; write the plain value");
        if (depth > MaxDepth)
            return Refuse(start.Start, $"lists and groups are nested more than {MaxDepth} deep; check the brackets and the indentation");
        if (++_nodes > MaxNodes)
            return Refuse(start.Start, $"the file holds more than {MaxNodes} values; {Shrink}");
        (int line, int column) = Place(start.Start);
        switch (start)
        {
            case Scalar scalar:
                Next(parser);
                return new ScalarNode(_file, line, column, scalar.Value, scalar.Style == ScalarStyle.Plain);
            case SequenceStart:
                return Sequence(parser, depth, line, column);
            case MappingStart:
                return Mapping(parser, depth, line, column);
            default:
                return Refuse(start.Start, "not YAML: a value was expected here");
        }
    }

    private SequenceNode? Sequence(Parser parser, int depth, int line, int column)
    {
        List<SourceNode> items = [];
        Next(parser);
        while (parser.Current is not SequenceEnd)
        {
            if (Node(parser, depth + 1) is not { } item)
                return null;
            items.Add(item);
        }
        Next(parser);
        return new SequenceNode(_file, line, column, items);
    }

    private MappingNode? Mapping(Parser parser, int depth, int line, int column)
    {
        List<MappingEntry> entries = [];
        Next(parser);
        while (parser.Current is not MappingEnd)
        {
            Mark at = _last;
            SourceNode? key = Node(parser, depth + 1);
            if (key is null)
                return null;
            if (key is not ScalarNode name)
            {
                Refuse(at, $"{key.Kind} was found where the name of a key was expected");
                return null;
            }
            if (Node(parser, depth + 1) is not { } value)
                return null;
            entries.Add(new MappingEntry(name, value));
        }
        Next(parser);
        return new MappingNode(_file, line, column, entries);
    }

    /// <summary>The first line with a slip of typing or pasting that the parser's message would not name; null if there is none.</summary>
    private static (int Line, string Message)? Slip(string text)
    {
        foreach ((int index, string line) in text.Split('\n').Index())
        {
            string start = line.TrimStart(' ');
            if (start.StartsWith('\t'))
                return (index + 1, "this line is indented with a tab; YAML allows only spaces");
            if (line.StartsWith("```", StringComparison.Ordinal))
                return (index + 1, "this line is the fence of a block of Markdown; remove it");
            if (start is ['\u00a0', ..] or ['-', '\u00a0', ..] || start.Split(' ', 2)[0].Contains(":\u00a0", StringComparison.Ordinal))
                return (index + 1, "this line has a no-break space, as text copied from a page may; replace it by a plain space");
        }
        return null;
    }

    private SourceNode? Refuse(Mark at, string message)
    {
        (int line, int column) = Place(at);
        _errors.Add(_file, line, column, "", message);
        return null;
    }

    private static (int Line, int Column) Place(Mark mark) => ((int)Math.Max(1, mark.Line), (int)Math.Max(1, mark.Column));

    /// <summary>Adapts a message of the parser to follow a colon.</summary>
    private static string Sentence(string message)
    {
        string text = PrintableText.Short(message.Trim().TrimEnd('.'), SentenceMax);
        return text.Length == 0 ? "it cannot be parsed" : char.ToLowerInvariant(text[0]) + text[1..];
    }
}
