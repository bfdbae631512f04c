using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Parses a Compose file, with aliases, merge keys, tags and variables.</summary>
internal sealed class ComposeYaml
{
    private const string NoBreakSpace = "the line has a no-break space (U+00A0); use plain spaces";

    private readonly Dictionary<string, ComposeNode> _anchors = [];
    private readonly Parser _parser;
    private readonly Func<string, string?> _variables;
    private readonly ComposeBudget _budget;
    private ComposePlace _at;

    private ComposeYaml(string text, ComposePlace file, Func<string, string?> variables, ComposeBudget budget) =>
        (_parser, _at, _variables, _budget) = (new Parser(new StringReader(text)), file, variables, budget);

    /// <summary>The documents of a file.</summary>
    /// <exception cref="ComposeException">It is no YAML, or exceeds a limit.</exception>
    public static List<ComposeNode> Read(ComposePlace file, Func<string, string?> variables, ComposeBudget budget)
    {
        string text = budget.Read(file);
        ComposeYaml yaml = new(text, file, variables, budget);
        try
        {
            List<ComposeNode> documents = [];
            while (yaml.Next() is var next and not (StreamEnd or null))
            {
                if (next is DocumentStart)
                    documents.Add(yaml.Node(yaml.Next(), 0));
            }
            return documents;
        }
        catch (YamlException problem)
        {
            throw Pasted(text, file) ?? (file with { Line = (int)problem.Start.Line, Column = (int)problem.Start.Column })
                .Error("", $"no YAML: {problem.Message}");
        }
        catch (InvalidOperationException)
        {
            // The library throws this for some unclosed brackets.
            throw yaml._at.Error("", "no YAML: a bracket here or above is not closed");
        }
    }

    /// <summary>The first trace of copying from a page or an editor; the parser would blame a later line.</summary>
    private static ComposeException? Pasted(string text, ComposePlace file)
    {
        foreach ((int index, string line) in text.Split('\n').Index())
        {
            string? cause = line.TrimStart(' ').StartsWith('\t') ? "the line is indented with a tab; use spaces"
                : line.StartsWith("```", StringComparison.Ordinal) ? "the line is a fence of Markdown; remove it"
                : line.Split('#')[0].Contains('\u00a0') ? NoBreakSpace : null;
            if (cause is not null)
                return (file with { Line = index + 1, Column = 1 }).Error("", $"no YAML: {cause}");
        }
        return null;
    }

    private ParsingEvent? Next()
    {
        if (!_parser.MoveNext() || _parser.Current is not { } current)
            return null;
        _at = _at with { Line = (int)current.Start.Line, Column = (int)current.Start.Column };
        return current;
    }

    private ComposeNode Node(ParsingEvent? start, int depth)
    {
        if (start is AnchorAlias alias)
        {
            ComposeNode target = _anchors.GetValueOrDefault(alias.Value.Value)
                ?? throw _at.Error("", "no YAML: the anchor of this alias does not end above it; define it first, or quote the value");
            CheckDepth(depth + target.Depth);
            _budget.Spend(target.Size, _at);
            return target;
        }
        if (start is not NodeEvent value)
            throw _at.Error("", "no YAML: a value was expected");
        CheckDepth(depth);
        ComposeNode node = value switch
        {
            Scalar { Style: ScalarStyle.Plain, Value: "" or "~" or "null" or "Null" or "NULL" } => new(_at),
            Scalar scalar => Interpolation.Of(scalar.Value, _variables, _budget, _at),
            SequenceStart => List(depth),
            _ => Group(depth),
        };
        if (!value.Tag.IsEmpty)
            node = node with { IsReset = value.Tag.Value == "!reset", Replaces = value.Tag.Value == "!override" };
        if (!value.Anchor.IsEmpty)
            _anchors[value.Anchor.Value] = node;
        return node;
    }

    private ComposeNode List(int depth)
    {
        ComposeNode list = new(_at);
        List<ComposeNode> items = [];
        while (Next() is var next and not SequenceEnd)
            items.Add(Node(next, depth + 1));
        return list.With(items);
    }

    private ComposeNode Group(int depth)
    {
        ComposeNode group = new(_at);
        OrderedDictionary<string, ComposeNode> entries = [];
        HashSet<string> own = [];
        while (Next() is var next and not MappingEnd)
        {
            ComposeNode key = Node(next, depth + 1);
            // Keys have no variables.
            string name = (next as Scalar)?.Value ?? key.Text
                ?? throw key.At.Error("", "the name of a service or key was expected; if this is a template, fill it in first");
            // It looks like indentation, but would move the key to another group.
            if (name.Contains('\u00a0'))
                throw key.At.Error("", NoBreakSpace);
            ComposeNode value = Node(Next(), depth + 1);
            if (name != "<<")
            {
                entries[name] = own.Add(name) ? value : throw key.At.Error("", "this key is written twice in its group; remove one");
                continue;
            }
            // The first of a list wins. Of repeated merge keys the last wins, as in Compose 1, which allowed them.
            foreach (ComposeNode source in value.AsList.Reverse())
            {
                if (source.Entries is null)
                    throw key.At.Error("<<", "a group, or a list of groups, was expected");
                foreach ((string merged, ComposeNode inherited) in source.Entries.Where(e => !own.Contains(e.Key)))
                    entries[merged] = inherited;
            }
        }
        return group.With(entries);
    }

    private void CheckDepth(int depth)
    {
        if (depth > ComposeBudget.DepthMax)
            throw _at.Error("", $"lists and groups are nested deeper than the limit of {ComposeBudget.DepthMax}; check the brackets");
    }
}
