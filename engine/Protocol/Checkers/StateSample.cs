using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>A sample of past states with a maximum size.</summary>
/// <remarks>When the sample is full, it drops every second state and from then on adds only half as many.</remarks>
internal sealed class StateSample(int most)
{
    // By log index. Every key is a multiple of Stride.
    private readonly Dictionary<long, ulong> _states = [];

    /// <summary>The distance between the indices that are kept.</summary>
    public long Stride { get; private set; } = 1;

    /// <summary>The number of states kept.</summary>
    public int Count => _states.Count;

    /// <summary>Adds a state, unless its index is left out or the state is 0, which stands for none. Indices must rise.</summary>
    public void Add(LogIndex index, ulong state)
    {
        if (state == 0 || index.Value % Stride != 0)
            return;
        _states[index.Value] = state;
        if (_states.Count < most)
            return;
        Stride *= 2;
        foreach (long dropped in _states.Keys.Where(k => k % Stride != 0).ToArray())
            _states.Remove(dropped);
    }

    /// <summary>The state at an index; 0 if it is not kept.</summary>
    public ulong At(LogIndex index) => _states.GetValueOrDefault(index.Value);
}
