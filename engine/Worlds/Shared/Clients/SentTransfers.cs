using Aurigraph.Node.Batches;

namespace Aurigraph.Worlds.Clients;

/// <summary>A group that a <see cref="ResendingStream"/> has sent once, and which of its transfers are settled. It travels with
/// the group as its <see cref="TransactionGroup.Submitter"/>.</summary>
/// <param name="stream">The stream.</param>
/// <param name="group">The transfers.</param>
/// <param name="isCopy">Whether they were sent before, and may be committed already.</param>
internal sealed class SentTransfers(ResendingStream stream, TransactionGroup group, bool isCopy)
{
    private readonly bool[] _isSettled = new bool[group.Count];

    public ResendingStream Stream => stream;

    public bool IsCopy => isCopy;

    /// <summary>Who has given the transfers to the stream.</summary>
    public object? Submitter => group.Submitter;

    /// <summary>The number of transfers that are not settled.</summary>
    public int Open { get; private set; } = group.Count;

    /// <summary>Whether the stream has stopped waiting for this group.</summary>
    public bool IsOver { get; set; }

    /// <summary>Notes that consecutive transfers need not be sent again.</summary>
    public void Settle(int first, int count)
    {
        _isSettled.AsSpan(first, count).Fill(true);
        Open -= count;
    }

    /// <summary>The runs of consecutive transfers that are not settled, in their order.</summary>
    public IEnumerable<TransactionGroup> OpenRuns()
    {
        for (int first = Array.IndexOf(_isSettled, false); first >= 0;)
        {
            int end = Array.IndexOf(_isSettled, true, first) is >= 0 and int settled ? settled : group.Count;
            yield return group.Part(first, end - first);
            first = Array.IndexOf(_isSettled, false, end);
        }
    }
}
