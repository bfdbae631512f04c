namespace Aurigraph.Node.Transactions;

/// <summary>Finds where each of some concatenated transactions lies. It ends before the first one that is not complete.</summary>
/// <param name="content">The transactions.</param>
/// <param name="transferBytes">The size of a plain transfer with its signature. A <see cref="Call"/> states its own.</param>
public ref struct TransactionRanges(ReadOnlySpan<byte> content, int transferBytes)
{
    private readonly ReadOnlySpan<byte> _content = content;
    private int _start;
    private int _end;

    /// <summary>The bytes of the present transaction.</summary>
    public readonly Range Current => _start.._end;

    /// <summary>For <c>foreach</c>.</summary>
    public readonly TransactionRanges GetEnumerator() => this;

    /// <summary>Goes to the next transaction; false if there is none.</summary>
    public bool MoveNext()
    {
        (_start, _end) = (_end, _end + Call.LengthOfFirst(_content[_end..], transferBytes));
        return _end > _start;
    }

    /// <summary>Returns the number and the bytes of the first transactions, at most so many.</summary>
    public readonly (int Count, int Bytes) Measure(int most = int.MaxValue)
    {
        TransactionRanges ranges = this;
        int count = 0;
        while (count < most && ranges.MoveNext())
            count++;
        return (count, ranges._end);
    }

    /// <summary>Lists all ranges.</summary>
    public readonly Range[] ToArray()
    {
        var all = new Range[Measure().Count];
        int next = 0;
        foreach (Range range in this)
            all[next++] = range;
        return all;
    }
}
