namespace Aurigraph.Live.Network;

/// <summary>Counts received bytes and the credit that the sender is owed for them.
/// <para>The bytes of a frame are credited when it was delivered to the node. A frame larger than a quarter of the window could not arrive
/// completely that way, so its bytes are credited while they arrive, as long as less than a window of complete frames waits for delivery. A
/// node that falls behind stops its sender either way.</para></summary>
internal sealed class CreditLedger(long window, Action wake)
{
    private readonly long _threshold = ThresholdOf(window);
    private long _undelivered;
    private long _parked;
    private long _pending;
    private long _announced;
    private volatile bool _repeats;

    /// <summary>Frames above this size are credited while they arrive.</summary>
    public long LargeFrame { get; } = window / 4;

    /// <summary>Whether enough credit is owed to send it, or it is to be repeated.</summary>
    public bool HasNews => _repeats || Volatile.Read(ref _pending) >= _threshold;

    /// <summary>The credit that a receiver collects before it sends any. Less than this may stay owed for ever.</summary>
    public static long ThresholdOf(long window) => Math.Max(1, window / 8);

    /// <summary>Counts a part of a large frame that arrived.</summary>
    public void RecordPartial(long bytes)
    {
        Interlocked.Add(ref _parked, bytes);
        Unpark();
    }

    /// <summary>Counts a complete frame, before it is handed over.</summary>
    public void Completed(long bytes) => Interlocked.Add(ref _undelivered, bytes);

    /// <summary>Credits a frame that was delivered, except for the bytes that were credited early.</summary>
    public void Delivered(long bytes, long early)
    {
        Interlocked.Add(ref _undelivered, -bytes);
        AddCredit(bytes - early);
        if (Volatile.Read(ref _parked) > 0)
            Unpark();
    }

    /// <summary>Returns all credit since the start of the connection, to be sent now.</summary>
    public long TakeCredit()
    {
        _repeats = false;
        return _announced += Interlocked.Exchange(ref _pending, 0);
    }

    /// <summary>Sends the credit even if it has not changed. A host that no longer knows the connection answers with a reset.</summary>
    public void Repeat()
    {
        _repeats = true;
        wake();
    }

    private void Unpark()
    {
        if (Volatile.Read(ref _undelivered) < window)
            AddCredit(Interlocked.Exchange(ref _parked, 0));
    }

    private void AddCredit(long bytes)
    {
        if (bytes > 0 && Interlocked.Add(ref _pending, bytes) >= _threshold)
            wake();
    }
}
