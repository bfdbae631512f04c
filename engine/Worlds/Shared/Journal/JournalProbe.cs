using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;

namespace Aurigraph.Worlds.Journal;

/// <summary>Writes events to a journal with their times. <see cref="JournalReplay"/> replays them to recorders and checkers after the run.
/// Thread-safe.</summary>
/// <remarks>The time of a record is read under the lock, so the times of a journal never decrease.</remarks>
/// <param name="clock">The clock of the records.</param>
/// <param name="file">The journal.</param>
/// <param name="wantsMessages">Whether the journal also keeps each message of the ordering protocol.</param>
public sealed class JournalProbe(IClock clock, IJournalFile file, bool wantsMessages = false) : INodeProbe
{
    private readonly Lock _gate = new();
    private readonly EventWriter _buffer = new();

    /// <inheritdoc/>
    public bool WantsMessages => wantsMessages;

    /// <summary>Writes an event, unless it is one that journals do not keep.</summary>
    public void On(NodeEvent nodeEvent)
    {
        byte number = EventRegistry.NumberOf(nodeEvent);
        if (number == 0)
            return;
        lock (_gate)
        {
            EventRegistry.Write(number, nodeEvent, _buffer.Begin(number, clock.Now, nodeEvent.Node));
            file.Add(_buffer.Written);
        }
    }
}
