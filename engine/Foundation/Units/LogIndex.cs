namespace Aurigraph.Units;

/// <summary>A position in the replicated log. The first entry has index 1; 0 is the position before it (Raft paper, figure 2).</summary>
public readonly record struct LogIndex(long Value) : IComparable<LogIndex>
{
    /// <summary>The position before the first entry.</summary>
    public static LogIndex Zero => default;

    /// <summary>The next index.</summary>
    public LogIndex Next => new(Value + 1);

    /// <summary>The previous index.</summary>
    public LogIndex Previous => new(Value - 1);

    /// <inheritdoc/>
    public int CompareTo(LogIndex other) => Value.CompareTo(other.Value);

    /// <summary>The lower of two indices.</summary>
    public static LogIndex Min(LogIndex a, LogIndex b) => a.Value <= b.Value ? a : b;

    /// <summary>The higher of two indices.</summary>
    public static LogIndex Max(LogIndex a, LogIndex b) => a.Value >= b.Value ? a : b;

    /// <summary>The index n positions after a.</summary>
    public static LogIndex operator +(LogIndex a, long n) => new(a.Value + n);

    /// <summary>The index n positions before a.</summary>
    public static LogIndex operator -(LogIndex a, long n) => new(a.Value - n);

    /// <summary>The distance from b to a; negative if a is lower.</summary>
    public static long operator -(LogIndex a, LogIndex b) => a.Value - b.Value;

    /// <summary>Whether a is lower.</summary>
    public static bool operator <(LogIndex a, LogIndex b) => a.Value < b.Value;

    /// <summary>Whether a is higher.</summary>
    public static bool operator >(LogIndex a, LogIndex b) => a.Value > b.Value;

    /// <summary>Whether a is not higher.</summary>
    public static bool operator <=(LogIndex a, LogIndex b) => a.Value <= b.Value;

    /// <summary>Whether a is not lower.</summary>
    public static bool operator >=(LogIndex a, LogIndex b) => a.Value >= b.Value;

    /// <inheritdoc/>
    public override string ToString() => Value.ToString();
}
