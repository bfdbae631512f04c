using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The last entry that a node has applied since it started, for its other actors. Thread-safe.</summary>
internal sealed class LedgerProgress
{
    private long _applied;

    /// <summary>The index; zero at first.</summary>
    public LogIndex Applied
    {
        get => new(Volatile.Read(ref _applied));
        set => Volatile.Write(ref _applied, value.Value);
    }
}
