namespace Aurigraph.Scenarios.Compose;

/// <summary>A value, list or group of a Compose file, with its variables replaced. Aliases share nodes, so none is changed.</summary>
/// <param name="At">Where it starts.</param>
internal sealed record ComposeNode(ComposePlace At)
{
    /// <summary>The text of a value; null for lists, groups and YAML's null.</summary>
    public string? Text { get; init; }

    public IReadOnlyList<ComposeNode>? Items { get; private init; }

    public OrderedDictionary<string, ComposeNode>? Entries { get; private init; }

    /// <summary>A variable in the text that is not set and has no default.</summary>
    public string? Unset { get; init; }

    /// <summary>Why Compose would refuse the text. It counts only if the value is needed: nobody needs passwords to plan.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether it has the tag <c>!reset</c>, and so counts as absent.</summary>
    public bool IsReset { get; init; }

    /// <summary>Whether it has the tag <c>!override</c>, and so is not merged.</summary>
    public bool Replaces { get; init; }

    /// <summary>The number of values in it, with aliases expanded.</summary>
    public long Size { get; init; } = 1;

    /// <summary>The levels of lists and groups in it, with aliases expanded.</summary>
    public int Depth { get; private init; }

    /// <summary>The entries of a group that are not reset.</summary>
    public IEnumerable<KeyValuePair<string, ComposeNode>> Present => Entries?.Where(e => !e.Value.IsReset) ?? [];

    /// <summary>The items of a list, or else the node itself unless it is null.</summary>
    public IReadOnlyList<ComposeNode> AsList => Items ?? (Text is null && Entries is null ? [] : [this]);

    /// <summary>The value of a key; null if it is absent or reset.</summary>
    public ComposeNode? this[string key] => Entries?.GetValueOrDefault(key) is { IsReset: false } found ? found : null;

    /// <summary>A list with the place and tags of this node.</summary>
    public ComposeNode With(IReadOnlyList<ComposeNode> items) => Holding(items, 0) with { Items = items };

    /// <summary>A group with the place and tags of this node.</summary>
    public ComposeNode With(OrderedDictionary<string, ComposeNode> entries) =>
        Holding(entries.Values, entries.Keys.Sum(key => ComposeBudget.SizeOf(key) - 1)) with { Entries = entries };

    /// <summary>The text of a value that the result depends on.</summary>
    /// <exception cref="ComposeException">It is no single value, or its variables cannot be replaced.</exception>
    public string Needed(string key) => Problem is not null ? throw At.Error(key, Problem)
        : Depth > 0 ? throw At.Error(key, "a single value was expected, not a list or group") : Text ?? "";

    private ComposeNode Holding(IReadOnlyCollection<ComposeNode> children, int keys) => new(At)
    {
        IsReset = IsReset,
        Replaces = Replaces,
        Size = 1 + keys + children.Sum(c => c.Size),
        Depth = 1 + children.Select(c => c.Depth).DefaultIfEmpty().Max(),
    };
}
