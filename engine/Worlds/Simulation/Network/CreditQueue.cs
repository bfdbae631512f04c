using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Credits on their way back to a sender, in order of arrival. The sender collects them when it needs them, so they cost no event
/// unless it is waiting.</summary>
/// <remarks>A struct, so that it lies inside its window. Never copy it.</remarks>
internal struct CreditQueue()
{
    private Credit[] _credits = new Credit[1];
    private long _head;
    private long _tail;

    /// <summary>Bytes of all credits in the queue.</summary>
    internal long Bytes { get; private set; }

    private readonly ref Credit this[long number] => ref _credits[number & (_credits.Length - 1)];

    /// <summary>Adds a credit. It arrives no earlier than the credits before it.</summary>
    internal VirtualTime Add(VirtualTime at, long bytes)
    {
        if (_head != _tail)
            at = VirtualTime.Max(at, this[_tail - 1].At);
        if (_tail - _head == _credits.Length)
            Grow();
        this[_tail++] = new Credit(at, bytes);
        Bytes += bytes;
        return at;
    }

    /// <summary>Removes the first credit if it has arrived by <paramref name="now"/>.</summary>
    internal bool TryTake(VirtualTime now, out long bytes)
    {
        bytes = 0;
        if (_head == _tail || this[_head].At > now)
            return false;
        bytes = this[_head++].Bytes;
        Bytes -= bytes;
        return true;
    }

    /// <summary>When enough credits for <paramref name="bytes"/> have arrived; <see cref="VirtualTime.Never"/> when those on their way do
    /// not suffice.</summary>
    internal readonly VirtualTime WhenReturned(long bytes)
    {
        for (long number = _head; number < _tail; number++)
        {
            bytes -= this[number].Bytes;
            if (bytes <= 0)
                return this[number].At;
        }
        return VirtualTime.Never;
    }

    private void Grow()
    {
        var larger = new Credit[_credits.Length * 2];
        for (long number = _head; number < _tail; number++)
            larger[number & (larger.Length - 1)] = this[number];
        _credits = larger;
    }

    private readonly record struct Credit(VirtualTime At, long Bytes);
}
