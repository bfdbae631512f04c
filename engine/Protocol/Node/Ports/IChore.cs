using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Work of a node that waits for the disk, and so must not run on its loop. The world calls <see cref="Advance"/> once at the
/// start, after each pause, and soon after <see cref="Due"/>, but never twice at the same time.</summary>
public interface IChore
{
    /// <summary>The shortest pause that a world keeps.</summary>
    static Duration PauseMin { get; } = Duration.FromMilliseconds(1);

    /// <summary>Raised from any thread when there is something to do before the pause is over.</summary>
    event Action? Due;

    /// <summary>Does what can be done now, and returns the pause until the next call. An exception is a bug.</summary>
    Duration Advance();
}
