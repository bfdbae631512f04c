using System.Diagnostics.CodeAnalysis;

namespace Aurigraph.Units;

/// <summary>The name of a node: its role and a number from 1 in deployment order, for example <c>validator-3</c>.
/// Ordered by role, then by number.</summary>
public readonly record struct NodeId : IComparable<NodeId>
{
    private static readonly string[] RoleNames = ["validator", "business", "slim"];
    private readonly int _key;

    /// <summary>Names the node with this number within a role.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The number is below 1 or above 16,777,215.</exception>
    public NodeId(NodeRole role, int number)
    {
        if (number is < 1 or > 0xFFFFFF)
            throw new ArgumentOutOfRangeException(nameof(number), number, "Node numbers run from 1 to 16,777,215.");
        _key = ((int)role << 24) | number;
    }

    /// <summary>No node, for example if no leader is known.</summary>
    public static NodeId None => default;

    /// <summary>Whether this is <see cref="None"/>.</summary>
    public bool IsNone => _key == 0;

    /// <summary>The node's role.</summary>
    public NodeRole Role => (NodeRole)(_key >> 24);

    /// <summary>The node's number within its role, from 1.</summary>
    public int Number => _key & 0xFFFFFF;

    /// <summary>An integer that identifies the node, the same in every process; 0 for <see cref="None"/>.</summary>
    public int Key => _key;

    /// <summary>The validator with this number.</summary>
    public static NodeId Validator(int number) => new(NodeRole.Validator, number);

    /// <summary>The business node with this number.</summary>
    public static NodeId Business(int number) => new(NodeRole.Business, number);

    /// <summary>The slim node with this number.</summary>
    public static NodeId Slim(int number) => new(NodeRole.Slim, number);

    /// <summary>The node with a <see cref="Key"/>.</summary>
    /// <returns>Whether the key is valid.</returns>
    public static bool TryFromKey(int key, out NodeId id)
    {
        id = None;
        if (key == 0)
            return true;
        if ((key & 0xFFFFFF) == 0 || (uint)(key >> 24) >= RoleNames.Length)
            return false;
        id = new NodeId((NodeRole)(key >> 24), key & 0xFFFFFF);
        return true;
    }

    /// <summary>Parses the text that <see cref="ToString"/> writes, such as <c>validator-3</c>, <c>business-1</c> or <c>slim-15</c>.
    /// Accepts no upper case and no leading zeros.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out NodeId id)
    {
        id = None;
        if (text is null)
            return false;
        int dash = text.LastIndexOf('-');
        if (dash <= 0 || text.AsSpan(dash + 1).StartsWith("0") ||
            !int.TryParse(text.AsSpan(dash + 1), System.Globalization.NumberStyles.None, null, out int number) ||
            number is < 1 or > 0xFFFFFF)
        {
            return false;
        }
        int role = Array.IndexOf(RoleNames, text[..dash]);
        if (role < 0)
            return false;
        id = new NodeId((NodeRole)role, number);
        return true;
    }

    /// <inheritdoc/>
    public int CompareTo(NodeId other) => _key.CompareTo(other._key);

    /// <summary>The <see cref="Key"/>, so the hash is the same in every process.</summary>
    public override int GetHashCode() => _key;

    /// <inheritdoc/>
    public override string ToString() => IsNone ? "none" : $"{RoleNames[(int)Role]}-{Number}";
}
