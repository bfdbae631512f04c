namespace Aurigraph.Checkers.Linearizability.Histories.Notation;

/// <summary>A value in extensible data notation (EDN) or JSON.</summary>
/// <param name="kind">Its kind.</param>
/// <param name="text">The value as written, for a string its characters; empty if the value has items.</param>
/// <param name="items">The values in it.</param>
/// <param name="start">The offset of its first character.</param>
/// <param name="end">The offset after its last character.</param>
internal sealed class EdnValue(EdnKind kind, string text, IReadOnlyList<EdnValue> items, int start, int end)
{
    private const int BriefMax = 80;

    /// <summary>Its kind.</summary>
    public EdnKind Kind { get; } = kind;

    /// <summary>The value as written, for a string its characters; empty if the value has items.</summary>
    public string Text { get; } = text;

    /// <summary>The values in it.</summary>
    public IReadOnlyList<EdnValue> Items { get; } = items;

    /// <summary>The offset of its first character.</summary>
    public int Start { get; } = start;

    /// <summary>The offset after its last character.</summary>
    public int End { get; } = end;

    /// <summary>Whether it is <c>nil</c>.</summary>
    public bool IsNil => Kind == EdnKind.Atom && Text == "nil";

    /// <summary>The name that a keyword or string stands for, without a colon; otherwise null. JSON has strings where EDN has
    /// keywords.</summary>
    public string? Name => Kind is EdnKind.Keyword or EdnKind.Text ? Text.TrimStart(':') : null;

    /// <summary>The value for messages: its first 80 characters in EDN.</summary>
    public string Brief => ToString() is var whole && whole.Length > BriefMax ? $"{whole[..BriefMax]}..." : whole;

    /// <summary>The value of an entry in a map; null if there is none.</summary>
    /// <param name="name">The <see cref="Name"/> of its key.</param>
    public EdnValue? this[string name]
    {
        get
        {
            for (int i = 0; Kind == EdnKind.Map && i < Items.Count; i += 2)
            {
                if (Items[i].Name == name)
                    return Items[i + 1];
            }
            return null;
        }
    }

    /// <summary><c>nil</c> at an offset.</summary>
    public static EdnValue NilAt(int offset) => new(EdnKind.Atom, "nil", [], offset, offset);

    /// <summary>The value in EDN. Equal values have equal texts: sets and maps are sorted.</summary>
    public override string ToString() => Kind switch
    {
        EdnKind.Text => $"\"{Text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"",
        EdnKind.Vector => $"[{string.Join(' ', Items)}]",
        EdnKind.Set => $"#{{{string.Join(' ', Items.Select(i => i.ToString()).Order(StringComparer.Ordinal))}}}",
        EdnKind.Map => $"{{{string.Join(", ", Items.Chunk(2).Select(e => $"{e[0]} {e[1]}").Order(StringComparer.Ordinal))}}}",
        _ => Text,
    };
}
