namespace Aurigraph.Ordering.Proposals;

/// <summary>Limits the transactions that are in a leader's log and not applied.</summary>
/// <param name="max">The limit; 0 for none.</param>
/// <param name="origins">The number of origins, which take turns when there is room again.</param>
/// <param name="output">Receives <see cref="InFlightLimitChanged"/>.</param>
internal sealed class InFlightLimit(int max, int origins, Action<OrderingOutput> output)
{
    private long _count;
    private bool _isReached;
    private int _turn;

    /// <summary>Whether a batch may enter the log now. It always may when nothing is in flight.</summary>
    public bool Admits(int transactions)
    {
        if (max == 0 || _count == 0 || _count + transactions <= max)
            return true;
        SetReached(true);
        return false;
    }

    /// <summary>Counts a batch that entered the log.</summary>
    public void Enter(int transactions) => _count += transactions;

    /// <summary>Frees the place of an applied batch. If others wait for it, returns the position of the origin whose turn it is.</summary>
    public int? Leave(int transactions)
    {
        _count -= transactions;
        if (!_isReached)
            return null;
        SetReached(false);
        return _turn = (_turn + 1) % origins;
    }

    /// <summary>Begins with the transactions that a new leader finds in its log.</summary>
    public void Begin(long transactions) => _count = transactions;

    /// <summary>Ceases to hold back batches.</summary>
    public void End() => SetReached(false);

    private void SetReached(bool binds)
    {
        if (_isReached == binds)
            return;
        _isReached = binds;
        output(new InFlightLimitChanged(binds));
    }
}
