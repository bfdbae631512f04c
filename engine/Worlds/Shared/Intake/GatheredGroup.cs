using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Intake;

/// <summary>Transactions that arrived alone and reach the node together. They share one array, and are forgotten together.</summary>
internal sealed class GatheredGroup : IOutcomeReader
{
    private readonly byte[] _content;
    private readonly int[] _starts;
    private int _open;

    /// <summary>Takes over the bytes of some transactions: at least one, with valid signatures.</summary>
    public GatheredGroup(StatusTable table, TrackedTransaction[] members)
    {
        (Table, Members, _open, _starts) = (table, members, members.Length, new int[members.Length + 1]);
        for (int i = 0; i < members.Length; i++)
            _starts[i + 1] = _starts[i] + members[i].Bytes.Length;
        _content = GC.AllocateUninitializedArray<byte>(_starts[^1]);
        for (int i = 0; i < members.Length; i++)
        {
            members[i].Bytes.CopyTo(_content.AsMemory(_starts[i]));
            members[i].MoveTo(this, i);
        }
    }

    public StatusTable Table { get; }

    public TrackedTransaction[] Members { get; }

    /// <summary>The size of all members.</summary>
    public int Bytes => _content.Length;

    /// <summary>When the last one became final or was rejected; null until then.</summary>
    public DateTime? SettledAt { get; private set; }

    public ReadOnlyMemory<byte> BytesAt(int place) => _content.AsMemory(_starts[place].._starts[place + 1]);

    /// <summary>The transactions for the node. Due times serve only statistics, so they need not stay with their transactions.</summary>
    public TransactionGroup ToSubmit(bool hasRoom)
    {
        long[] due = Array.ConvertAll(Members, member => member.Due.Nanoseconds);
        Array.Sort(due);
        bool hasCalls = Array.Exists(Members, member => Call.IsMarked(member.Bytes.Span));
        return new TransactionGroup(due, _content, this)
        {
            IsVerified = true,
            HasRoom = hasRoom,
            GatheredFor = Granularity.SubmissionPause,
            Shapes = hasCalls ? Array.ConvertAll(Members, member => TransactionShape.Of(member.Bytes.Span)) : [],
        };
    }

    /// <inheritdoc/>
    public void OnFinal(int first, int count)
    {
        DateTime now = Table.Now;
        foreach (TrackedTransaction member in Members.AsSpan(first, count))
            member.OnFinal(now);
        Settle(first, count, now);
    }

    /// <inheritdoc/>
    public void OnRejected(int first, int count, RejectionReason reason)
    {
        foreach (TrackedTransaction member in Members.AsSpan(first, count))
            member.OnRejected();
        Settle(first, count, Table.Now);
    }

    /// <inheritdoc/>
    public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index)
    {
        for (int i = 0; i < results.Length; i++)
            Members[first + i].OnExecuted(results[i], index);
        Share(first, results.Length);
    }

    private void Settle(int first, int count, DateTime now)
    {
        _open -= count;
        SettledAt = _open == 0 ? now : null;
        Share(first, count);
    }

    private void Share(int first, int count)
    {
        foreach (TrackedTransaction member in Members.AsSpan(first, count))
            Table.Changed?.Invoke(member);
    }
}
