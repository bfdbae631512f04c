using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Sim.Testing;

/// <summary>Keeps the events of a run, except those that happen for every batch, entry or message.</summary>
/// <param name="countMax">How many to keep.</param>
internal sealed class RareEvents(int countMax = 1_000_000) : IEventLog
{
    private readonly List<RunEvent> _kept = [];
    private bool _isIncomplete;

    /// <summary>The events in order of time.</summary>
    /// <exception cref="InvalidOperationException">There were too many; a part of them could not prove that one is absent.</exception>
    public IReadOnlyList<RunEvent> All => _isIncomplete
        ? throw new InvalidOperationException($"The run has more than {countMax} events; shorten it to assert on them.") : _kept;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (nodeEvent.IsDetail)
            return;
        if (_kept.Count < countMax)
            _kept.Add(nodeEvent.At(at));
        else
            _isIncomplete = true;
    }
}
