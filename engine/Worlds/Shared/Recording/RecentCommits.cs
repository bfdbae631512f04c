using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Remembers what a healthy node must have applied: the entries that were committed a second earlier, times the slowdown of a
/// scale model.</summary>
/// <param name="slowdown">The factor of a scale model; at least 1.</param>
public sealed class RecentCommits(double slowdown)
{
    private readonly Queue<LogIndex> _seconds = new();

    /// <summary>The index that is due one second after the last <see cref="Add"/>.</summary>
    public LogIndex Due { get; private set; }

    /// <summary>Notes the highest committed index. Call it once a second.</summary>
    public void Add(LogIndex committed)
    {
        _seconds.Enqueue(committed);
        if (_seconds.Count >= slowdown)
            Due = _seconds.Dequeue();
    }
}
