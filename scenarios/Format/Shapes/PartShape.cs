using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of a part of a scenario: a name from the catalog, a path, or the content itself.</summary>
internal sealed class PartShape : Shape<KeyValues>
{
    /// <summary>A longer chain of bases is taken for a circle.</summary>
    private const int BasesMax = 8;

    private readonly string _folder;
    private readonly string _noun;
    private readonly GroupShape _group;
    private readonly Key? _name;

    /// <summary>Declares a part.</summary>
    /// <param name="folder">Folder of the part in the catalog.</param>
    /// <param name="noun">Name with its article, for messages.</param>
    /// <param name="group">Shape of the content.</param>
    /// <param name="name">Key that receives the name from the catalog or of the file; null if there is none.</param>
    public PartShape(string folder, string noun, GroupShape group, Key? name)
    {
        (_folder, _noun, _group, _name) = (folder, noun, group, name);
    }

    /// <summary>Whether the content has a key for the name from the catalog or of the file.</summary>
    public bool HasName => _name is not null;

    /// <summary>The key by which the content names another part that supplies its missing keys; null if there is none.</summary>
    public Key? Base { get; init; }

    /// <inheritdoc/>
    public override string Expected => $"the name or path of {_noun}, or its content";

    /// <inheritdoc/>
    public override string Term => "name, path or group";

    /// <inheritdoc/>
    public override IEnumerable<(string Suffix, GroupShape Group)> Groups => _group.Groups;

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, [NotNullWhen(true)] out KeyValues? value)
    {
        value = null;
        if (node is not (MappingNode or ScalarNode { IsNull: false }))
            return Refuse(node, path, context);
        string name = "inline";
        SourceNode? content = node;
        if (node is ScalarNode scalar)
            content = Load(scalar, path, context, out name);
        if (content is MappingNode map && content != node && map.Find(ScenarioKeys.Schema.Name) is not null)
        {
            context.Errors.Add(content, path, $"this file is a complete scenario; {Expected} was expected");
            return false;
        }
        if (content is MappingNode own)
            content = WithBase(own, path, context);
        if (content is null || !TryReadContent(content, path, context, out value))
            return false;
        if (_name is not null && !value.Has(_name))
            value.Set(_name, name, null);
        return true;
    }

    /// <inheritdoc/>
    public override OutputNode Write(KeyValues value) => _group.Write(value);

    /// <inheritdoc/>
    public override JsonObject Schema() => new()
    {
        ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "string", ["description"] = "A name from the catalog, or a path." },
            _group.Schema()),
    };

    /// <summary>Loads the content that a name or path refers to. Adds an error and returns null on failure.</summary>
    public SourceNode? Load(ScalarNode reference, string path, ReadContext context, out string name) =>
        context.Parts.Load(_folder, reference, path, context.Errors, out name);

    /// <summary>Fills in the keys that content leaves to its <see cref="Base"/>. Adds an error and returns null on failure.</summary>
    public MappingNode? WithBase(MappingNode content, string path, ReadContext context)
    {
        for (int depth = 0; Base is not null && content.Find(Base.Name) is ScalarNode reference; depth++)
        {
            SourceNode? loaded = depth < BasesMax ? Load(reference, $"{path}.{Base.Name}", context, out _) : reference;
            if (loaded is not MappingNode lower)
            {
                string cause = $"{reference.Kind} is not {_noun}, or is its own base; name another";
                if (loaded is not null)
                    context.Errors.Add(reference, $"{path}.{Base.Name}", cause);
                return null;
            }
            content = Over(content with { Entries = [.. content.Entries.Where(e => e.Key.Text != Base.Name)] }, lower, mergesGroups: true);
        }
        return content;
    }

    /// <summary>Only the first level of groups is merged: below it, a group is one value, such as a latency with its range.</summary>
    private static MappingNode Over(MappingNode upper, MappingNode lower, bool mergesGroups)
    {
        MappingEntry Merged(MappingEntry entry) =>
            mergesGroups && (entry.Value, lower.Find(entry.Key.Text)) is (MappingNode a, MappingNode b)
            ? entry with { Value = Over(a, b, mergesGroups: false) } : entry;
        IEnumerable<MappingEntry> missing = lower.Entries.Where(entry => upper.Find(entry.Key.Text) is null);
        return upper with { Entries = [.. missing, .. upper.Entries.Select(Merged)] };
    }

    private bool TryReadContent(SourceNode content, string path, ReadContext context, [NotNullWhen(true)] out KeyValues? value)
    {
        bool read = _group.TryRead(content, path, context, out value);
        return read && value is not null;
    }
}
