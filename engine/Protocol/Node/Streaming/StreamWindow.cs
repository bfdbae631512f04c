using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Limits the bytes of the committed stream that a subscriber has not credited. Pure.</summary>
internal sealed class StreamWindow(ByteCount limit)
{
    [KeptAtRest]
    private Queue<(LogIndex Last, long Bytes)> _uncredited = new();

    private long _bytes;

    /// <summary>Whether so many more bytes may be sent. Anything may while too little is outstanding to earn a prompt credit:
    /// otherwise a large entry would wait behind a small one, and for ever behind a leader's empty entry.</summary>
    public bool Allows(long bytes) => _bytes <= limit.Bytes / CommittedStream.CreditsPerWindow || _bytes + bytes <= limit.Bytes;

    /// <summary>Counts the bytes of entries up to an index.</summary>
    public void Enter(LogIndex last, long bytes)
    {
        _bytes += bytes;
        _uncredited.Enqueue((last, bytes));
    }

    /// <summary>Takes back the entries from an index on, which were not sent after all.</summary>
    public void Revert(LogIndex from)
    {
        _uncredited = new(_uncredited.Where(u => u.Last < from));
        _bytes = _uncredited.Sum(u => u.Bytes);
    }

    /// <summary>Releases the entries up to an index.</summary>
    public void Credit(LogIndex applied)
    {
        while (_uncredited.TryPeek(out (LogIndex Last, long Bytes) first) && first.Last <= applied)
            _bytes -= _uncredited.Dequeue().Bytes;
    }
}
