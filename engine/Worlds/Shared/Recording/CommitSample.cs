using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>When the log indices from 0 on were committed, in bounded memory: the time of every n-th index, and a straight line between
/// them.</summary>
internal sealed class CommitSample
{
    private const int SamplesMax = 1 << 14;

    private readonly List<VirtualTime> _times = [];
    private VirtualTime _latest = VirtualTime.Zero;

    /// <summary>The number of indices that were added.</summary>
    public long Count { get; private set; }

    /// <summary>Indices from one sample to the next.</summary>
    public long Stride { get; private set; } = 1;

    /// <summary>Adds the next index. If its commit was not seen (<see cref="VirtualTime.Never"/>), that of the one before counts.</summary>
    public void Add(VirtualTime committed)
    {
        _latest = committed == VirtualTime.Never ? _latest : committed;
        if (Count++ % Stride != 0)
            return;
        if (_times.Count == SamplesMax)
        {
            for (int i = 0; i < SamplesMax / 2; i++)
                _times[i] = _times[2 * i];
            _times.RemoveRange(SamplesMax / 2, SamplesMax / 2);
            Stride *= 2;
        }
        _times.Add(_latest);
    }

    /// <summary>When an index below <see cref="Count"/> was committed.</summary>
    public VirtualTime At(long index)
    {
        int before = (int)(index / Stride);
        (VirtualTime next, long distance) = before + 1 < _times.Count
            ? (_times[before + 1], Stride) : (_latest, Math.Max(1, Count - 1 - (before * Stride)));
        return _times[before] + ((next - _times[before]) * ((double)(index % Stride) / distance));
    }
}
