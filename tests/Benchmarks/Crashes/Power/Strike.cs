namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>A mishap as it has happened.</summary>
/// <param name="Mishap">What was planned.</param>
/// <param name="Call">The call at which it happened; null for a reboot.</param>
internal sealed record Strike(Mishap Mishap, DiskCall? Call)
{
    /// <summary>Whether the nodes were not ready yet.</summary>
    public bool IsInStart { get; init; }

    /// <summary>Whether the call took the place of one that did not come.</summary>
    public bool IsSubstitute { get; init; }

    /// <summary>Whether the nodes stopped by themselves because of it.</summary>
    public bool HasStopped { get; init; }

    /// <inheritdoc/>
    public override string ToString()
    {
        string early = Mishap is { Kind: MishapKind.PowerCut, Early: not EarlyWrites.Nothing } ? $" with early {Mishap.Early}" : "";
        string where = Call is null ? "" : $" at {Call}{(IsInStart ? " in the start" : "")}{(IsSubstitute ? " (a substitute)" : "")}";
        return $"{Mishap.Kind}{early}{where}{(HasStopped ? ", the nodes stop" : "")}";
    }
}
