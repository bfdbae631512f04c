using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Admission;

/// <summary>Keeps transactions out of the log until the network uses a protocol version of this release. A node with an empty folder
/// learns that a moment after it starts, so its first transactions wait. If no agreement comes, they are refused from then on.
/// Pure.</summary>
/// <param name="isAgreed">Whether the network uses such a version. Once true, it stays true.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class VersionWait(Func<bool> isAgreed, NodeConstants? constants = null)
{
    /// <summary>The longest wait at full speed.</summary>
    private static readonly Duration WaitMax = Duration.FromSeconds(5);

    private readonly long _checksMax = (constants?.Of(NodeConstant.VersionWaitMs, WaitMax) ?? WaitMax).Nanoseconds / Interval.Nanoseconds;

    // The mempool bounds them.
    private readonly List<TransactionGroup> _held = [];
    private int _checks;

    /// <summary>The time between two calls of <see cref="Release"/> at full speed.</summary>
    public static Duration Interval { get; } = Duration.FromMilliseconds(10);

    /// <summary>The number of groups that wait.</summary>
    public int Count => _held.Count;

    /// <summary>Whether transactions may enter the log now.</summary>
    public bool IsAgreed => isAgreed();

    /// <summary>Keeps a group if it must wait, and returns whether it must.</summary>
    public bool TryHold(TransactionGroup group)
    {
        if (_held.Count == 0 && (_checks >= _checksMax || IsAgreed))
            return false;
        _held.Add(group);
        return true;
    }

    /// <summary>Returns all groups in their order once the wait is over, and none before.</summary>
    public TransactionGroup[] Release()
    {
        if (++_checks < _checksMax && !IsAgreed)
            return [];
        TransactionGroup[] released = [.. _held];
        _held.Clear();
        return released;
    }
}
