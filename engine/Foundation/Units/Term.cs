namespace Aurigraph.Units;

/// <summary>A Raft term, which counts elections (Raft paper, section 5.1). 0 before the first one.</summary>
public readonly record struct Term(long Value) : IComparable<Term>
{
    /// <summary>The term before the first election.</summary>
    public static Term Zero => default;

    /// <summary>How far a term may be ahead of the last one that a node heard of. Without a bound, one message could use up all terms
    /// (docs/internals/consensus.md).</summary>
    public const long AheadMax = 1L << 32;

    /// <summary>The next term.</summary>
    public Term Next => new(Value + 1);

    /// <summary>Whether elections can have led from an earlier term to this one.</summary>
    public bool IsWithinReachOf(Term earlier) => Value - earlier.Value <= AheadMax;

    /// <inheritdoc/>
    public int CompareTo(Term other) => Value.CompareTo(other.Value);

    /// <summary>Whether a is older.</summary>
    public static bool operator <(Term a, Term b) => a.Value < b.Value;

    /// <summary>Whether a is newer.</summary>
    public static bool operator >(Term a, Term b) => a.Value > b.Value;

    /// <summary>Whether a is not newer.</summary>
    public static bool operator <=(Term a, Term b) => a.Value <= b.Value;

    /// <summary>Whether a is not older.</summary>
    public static bool operator >=(Term a, Term b) => a.Value >= b.Value;

    /// <inheritdoc/>
    public override string ToString() => Value.ToString();
}
