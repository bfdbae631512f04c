using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>A state that is sent to one node, in parts.</summary>
/// <param name="term">The sender's term when it took the state.</param>
/// <param name="mark">The position of the state in the log.</param>
/// <param name="taken">The state.</param>
internal sealed class SnapshotSource(Term term, SnapshotMark mark, StateCaptured taken) : IDisposable
{
    // The part that was read from disk last, until it is taken.
    private ReadOnlyMemory<byte> _read;

    /// <summary>The state.</summary>
    public StateCaptured Taken => taken;

    /// <summary>Its position in the log.</summary>
    public SnapshotMark Mark => mark;

    /// <summary>Returns a part, or null if it must be read from disk first.</summary>
    public SnapshotChunk? Take(SnapshotPart part)
    {
        ReadOnlyMemory<byte> bytes = taken.Content.IsEmpty ? _read : taken.Content.Slice((int)part.Offset, (int)part.Length);
        _read = default;
        return taken.Image is not null && bytes.IsEmpty
            ? null
            : new SnapshotChunk(term, mark, taken.State, part.Offset, part.Length, part.Total, bytes);
    }

    /// <summary>Reads a part from disk. The actor then continues and can take it.</summary>
    public void Read(SnapshotPart part, IActorRef actor, Action next) =>
        taken.Image!.Read(part.Offset, (int)part.Length, actor, bytes => new Continuation(() =>
        {
            _read = bytes;
            next();
        }));

    /// <inheritdoc/>
    public void Dispose() => taken.Image?.Dispose();
}
