using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <summary>The transactions for which a driver has asked a node for room. Once the node has rejected any as overloaded, the driver asks
/// before it makes, signs and sends more. The node still decides about each one, but a rejection costs neither side any work by the
/// transaction or the byte. Pure, and not thread-safe.</summary>
/// <param name="asksFor">How long after the last rejection the driver asks first.</param>
internal sealed class Offers(Duration asksFor)
{
    // Due times, in the order of the offers. They gather for at most asksFor without an answer, and grants are bounded by the node's room.
    private readonly Queue<long[]> _unanswered = new();
    private readonly Queue<ArraySegment<long>> _granted = new();
    private int _takenOfFirst;
    private VirtualTime _asksUntil;

    /// <summary>Whether no offer waits for its answer, and nothing granted waits to be sent.</summary>
    public bool IsEmpty => _unanswered.Count == 0 && _granted.Count == 0;

    /// <summary>Whether transactions must be offered before they are sent.</summary>
    public bool AsksFirst(VirtualTime now) => now < _asksUntil;

    /// <summary>The node has rejected transactions as overloaded.</summary>
    public void OnOverloaded(VirtualTime now) => _asksUntil = now + asksFor;

    /// <summary>Transactions with these due times were offered.</summary>
    public void OnOffered(long[] scheduled) => _unanswered.Enqueue(scheduled);

    /// <summary>The node has answered the oldest offer.</summary>
    /// <returns>How many of its transactions are rejected.</returns>
    /// <exception cref="FormatException">No offer of as many transactions waits.</exception>
    public int OnGrant(int count, VirtualTime now)
    {
        if (!_unanswered.TryDequeue(out long[]? offered) || count > offered.Length)
            throw new FormatException($"A node granted {count} transactions that were not offered.");
        if (count > 0)
            _granted.Enqueue(new ArraySegment<long>(offered, 0, count));
        if (count < offered.Length)
            OnOverloaded(now);
        return offered.Length - count;
    }

    /// <summary>Returns the due times of the oldest granted transactions, at most so many; perhaps none.</summary>
    public long[] TakeGranted(int most)
    {
        List<long> taken = [];
        while (taken.Count < most && _granted.TryPeek(out ArraySegment<long> first))
        {
            int count = Math.Min(most - taken.Count, first.Count - _takenOfFirst);
            taken.AddRange(first.AsSpan(_takenOfFirst, count));
            _takenOfFirst = (_takenOfFirst + count) % first.Count;
            if (_takenOfFirst == 0)
                _granted.Dequeue();
        }
        return [.. taken];
    }

    /// <summary>Forgets everything, because the connection has ended.</summary>
    public void Clear()
    {
        _unanswered.Clear();
        _granted.Clear();
        (_takenOfFirst, _asksUntil) = (0, VirtualTime.Zero);
    }
}
