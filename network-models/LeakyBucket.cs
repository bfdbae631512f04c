using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>Limits a connection to a rate, except for bursts, which go at full speed (a leaky bucket in its virtual scheduling form). The
/// bytes sent are due one after the other at the rate, and can be ahead of that by the size of a burst.</summary>
public struct LeakyBucket
{
    /// <summary>Ten segments, the initial window of RFC 6928. Short messages on an idle connection are not slowed.</summary>
    public const long BurstBytes = 10 * 1460;

    private VirtualTime _dueAt;
    private VirtualTime _rateEnds;

    /// <summary>The earliest start of the next piece.</summary>
    public VirtualTime NextAt { get; private set; }

    /// <summary>Counts a piece and returns when its last byte leaves at the given rate. If the burst covers the piece, that is its
    /// start.</summary>
    /// <param name="start">When the piece starts.</param>
    /// <param name="bytes">Its size.</param>
    /// <param name="rate">The rate.</param>
    /// <param name="rateEnds">When the rate is no longer limited. What is left then is sent at once.</param>
    public VirtualTime LastByteAt(VirtualTime start, long bytes, Bandwidth rate, VirtualTime rateEnds)
    {
        // The bytes of an earlier limit are gone when that limit ends.
        if (rateEnds != _rateEnds)
            (_dueAt, _rateEnds) = (VirtualTime.Min(_dueAt, _rateEnds), rateEnds);
        _dueAt = VirtualTime.Max(_dueAt, start) + rate.TimeFor(new ByteCount(bytes));
        NextAt = VirtualTime.Min(_dueAt - rate.TimeFor(new ByteCount(BurstBytes)), rateEnds);
        return VirtualTime.Max(start, NextAt);
    }
}
