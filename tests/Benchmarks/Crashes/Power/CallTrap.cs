namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Picks the call at which something goes wrong. Not thread-safe, except for <see cref="Widen"/>.</summary>
/// <param name="aim">The call.</param>
internal sealed class CallTrap(CallAim aim)
{
    private int _matches;
    private int _later;
    private string? _node;
    private volatile bool _takesAny;

    /// <summary>Takes the next call of any kind, because the one that was aimed at has not come.</summary>
    public void Widen() => _takesAny = true;

    /// <summary>Whether it has given up its aim.</summary>
    public bool IsWidened => _takesAny;

    /// <summary>Counts a call that is about to be made, and returns whether it is the one.</summary>
    public bool Catches(DiskCall call)
    {
        if (_takesAny)
            return true;
        if (call.Part != aim.Part)
            return false;
        if (_node is not null)
            return call.Node == _node && ++_later >= aim.Later;
        if (call.Kind != aim.Kind || ++_matches < aim.Nth)
            return false;
        _node = call.Node;
        return aim.Later == 0;
    }
}

/// <summary>Describes a call that is yet to come.</summary>
/// <param name="Part">The part of a data folder.</param>
/// <param name="Kind">What the call does.</param>
/// <param name="Nth">Which of these calls, counted over all nodes from 1.</param>
/// <param name="Later">Means the call that the same node makes so many calls later in the same part; not negative. This reaches the steps
/// that follow a rare call, such as the sync after a rename.</param>
internal sealed record CallAim(FolderPart Part, CallKind Kind, int Nth, int Later);
