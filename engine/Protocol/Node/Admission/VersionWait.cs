using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Admission;

/// <summary>Keeps calls out of the log until all nodes can read them. A new network agrees on its version a moment after it starts, so
/// the first calls wait, and later transactions wait behind them. If no agreement comes, calls are refused from then on, and hold up no
/// transfer. Pure.</summary>
/// <param name="uses">Whether the network uses at least a protocol version. Once true, it stays true.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class VersionWait(Func<int, bool> uses, NodeConstants? constants = null)
{
    /// <summary>The longest wait at full speed.</summary>
    private static readonly Duration WaitMax = Duration.FromSeconds(5);

    private readonly long _checksMax = (constants?.Of(NodeConstant.VersionWaitMs, WaitMax) ?? WaitMax).Nanoseconds / Interval.Nanoseconds;

    // The mempool bounds them.
    private readonly List<TransactionGroup> _held = [];
    private int _checks;

    /// <summary>The time between two calls of <see cref="Release"/> at full speed.</summary>
    public static Duration Interval { get; } = Duration.FromMilliseconds(10);

    /// <summary>Whether calls may name the keys of records, which needs a later version than other calls do.</summary>
    public bool HasRecords { get; init; }

    /// <summary>The number of groups that wait.</summary>
    public int Count => _held.Count;

    /// <summary>Whether a group may enter the log now.</summary>
    public bool Allows(TransactionGroup group) =>
        group.Shapes.IsEmpty || uses(PeerVersions.ForCalls(HasRecords)) || (uses(PeerVersions.WithCalls) && !MayNameKeys(group));

    /// <summary>Keeps a group if it must wait, and returns whether it must.</summary>
    public bool TryHold(TransactionGroup group)
    {
        if (_held.Count == 0 && (_checks >= _checksMax || Allows(group)))
            return false;
        _held.Add(group);
        return true;
    }

    /// <summary>Returns all groups in their order once the wait is over, and none before.</summary>
    public TransactionGroup[] Release()
    {
        if (++_checks < _checksMax && !_held.TrueForAll(Allows))
            return [];
        TransactionGroup[] released = [.. _held];
        _held.Clear();
        return released;
    }

    private static bool MayNameKeys(TransactionGroup group) =>
        group.Content.IsEmpty || group.Transactions().Any(transaction => Call.HasKeys(transaction.Span));
}
