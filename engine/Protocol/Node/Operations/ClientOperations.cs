using Aurigraph.Consensus.Reads;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Operations;

/// <summary>Serves operations on the key-value store. The leader orders writes and answers once it has applied them. Any validator answers
/// reads from its own state, once that includes everything acknowledged before the read arrived (thesis, section 6.4).</summary>
internal sealed class ClientOperations(NodeId self, IOrderingCore core, IClientPort clients, double slowdown = 1)
{
    /// <summary>The maximum number of waiting reads, and of waiting writes.</summary>
    internal const int MaxWaiting = 1024;

    /// <summary>After this time a request without a result is dropped; its client gave up long before.</summary>
    private readonly Duration _patience = Duration.FromSeconds(10) * slowdown;

    private readonly SortedDictionary<LogIndex, WaitingWrite> _writes = [];

    [KeptAtRest]
    private readonly SortedDictionary<long, WaitingRead> _reads = [];

    // Read numbers are never reused, not even by a later incarnation: the answer to an old read may still be in flight.
    private long _lastRead;

    /// <summary>Takes in a request.</summary>
    /// <returns>The position of the new entry if this leader proposed a write; otherwise null.</returns>
    public ProposeResult? Receive(OperationRequest request, VirtualTime now)
    {
        if (request.Operation.Kind != StoreOperationKind.Read)
            return Write(request, now);
        Read(request, now);
        return null;
    }

    /// <summary>Returns the reads that the ledger can answer once it has applied their index, which the core has determined.</summary>
    public IEnumerable<ReadValue> Settle(IReadOnlyList<ReadResult> settled)
    {
        foreach (ReadResult read in settled)
        {
            if (!_reads.TryGetValue(read.Read, out WaitingRead? waiting) || waiting.IsSettled)
                continue;
            waiting.IsSettled = true;
            yield return new ReadValue(read.Read, waiting.Request.Operation.Key, read.Index);
        }
    }

    /// <summary>Answers a read with the result of the ledger.</summary>
    public void Answer(ValueRead looked)
    {
        if (_reads.Remove(looked.Read, out WaitingRead? waiting))
            clients.Answer(new OperationAnswer(waiting.Request, self, AnswerKind.Done) { Result = looked.Result, Leads = waiting.Led });
    }

    /// <summary>Answers the write at an applied index. If another leader's entry replaced the proposed one, there is no answer: the write
    /// may be elsewhere in the log.</summary>
    public void Answer(EntryApplied applied)
    {
        if (!_writes.Remove(applied.Entry.Index, out WaitingWrite? waiting) || !IsOf(applied.Entry, waiting.Request.Operation))
            return;
        if (applied.Result is { } result)
            clients.Answer(new OperationAnswer(waiting.Request, self, AnswerKind.Done) { Result = result, Leads = true });
    }

    /// <summary>Refuses reads without an index after a change of leader or term: nothing will complete them.</summary>
    public void LeaderChanged()
    {
        if (_reads.Count == 0)
            return;
        foreach ((long read, WaitingRead waiting) in _reads.Where(r => !r.Value.IsSettled).ToArray())
        {
            _reads.Remove(read);
            Refuse(waiting.Request, AnswerKind.NoLeader);
        }
    }

    /// <summary>Gives up waiting writes, because this validator no longer leads.</summary>
    public void LeadershipLost()
    {
        foreach (WaitingWrite waiting in _writes.Values)
            Refuse(waiting.Request, AnswerKind.LeadershipLost);
        _writes.Clear();
    }

    /// <summary>Drops old requests that will get no result, for example reads whose message to the leader was lost.</summary>
    public void DropOld(VirtualTime now)
    {
        foreach ((LogIndex index, _) in _writes.Where(w => now - w.Value.Arrived >= _patience).ToArray())
            _writes.Remove(index);
        foreach ((long read, _) in _reads.Where(r => !r.Value.IsSettled && now - r.Value.Arrived >= _patience).ToArray())
            _reads.Remove(read);
    }

    private ProposeResult? Write(OperationRequest request, VirtualTime now)
    {
        if (!core.IsLeading)
            return Refuse(request, AnswerKind.NotLeader);
        if (_writes.Count >= MaxWaiting)
            return Refuse(request, AnswerKind.Overloaded);
        ProposeResult result = core.Propose(new OperationPayload(request.Operation));
        if (!result.IsAccepted)
            return Refuse(
                request, result.Outcome == ProposeOutcome.UncommittedQuotaExceeded ? AnswerKind.Overloaded : AnswerKind.NotLeader);
        _writes[result.Index] = new WaitingWrite(request, now);
        return result;
    }

    private void Read(OperationRequest request, VirtualTime now)
    {
        if (_reads.Count >= MaxWaiting)
        {
            Refuse(request, AnswerKind.Overloaded);
            return;
        }
        long read = Math.Max(_lastRead + 1, now.Nanoseconds);
        switch (core.Read(read))
        {
            case ReadOutcome.Accepted:
                _lastRead = read;
                _reads[read] = new WaitingRead(request, now, core.IsLeading);
                break;
            case ReadOutcome.NoLeader:
                Refuse(request, AnswerKind.NoLeader);
                break;
            default:
                Refuse(request, AnswerKind.Overloaded);
                break;
        }
    }

    private static bool IsOf(LogEntry entry, StoreOperation operation) =>
        entry.Payload is OperationPayload { Operation: var applied }
        && applied.Client == operation.Client && applied.Number == operation.Number;

    private ProposeResult? Refuse(OperationRequest request, AnswerKind kind)
    {
        clients.Answer(new OperationAnswer(request, self, kind) { LeaderHint = core.Leader == self ? NodeId.None : core.Leader });
        return null;
    }

    private sealed record WaitingWrite(OperationRequest Request, VirtualTime Arrived);

    private sealed class WaitingRead(OperationRequest request, VirtualTime arrived, bool led)
    {
        public OperationRequest Request { get; } = request;

        public VirtualTime Arrived { get; } = arrived;

        public bool Led { get; } = led;

        public bool IsSettled { get; set; }
    }
}
