using System.Security.Cryptography;
using Aurigraph.Live.Statuses;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Nodes;

/// <summary>Passes transactions that arrive over HTTP to the node. Remembers the last of them, so that clients can ask for their
/// status.</summary>
/// <param name="submit">Passes transactions to the node.</param>
/// <param name="verifier">Checks signatures; null if transactions are not signed.</param>
/// <param name="entriesMax">Number of transactions remembered.</param>
/// <param name="time">Clock for the times in a status.</param>
/// <param name="nonces">Reports what the ledger finds for nonces; null unless they are ordered and this node executes.</param>
internal sealed class HttpSubmissions(
    Action<TransactionGroup> submit, ITransactionVerifier? verifier, int entriesMax, TimeProvider time, NonceReports? nonces = null)
{
    private const int IdBytes = 16;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _byId = [];
    private readonly Queue<string> _order = new();

    /// <summary>Is told of each change of a status; null if statuses are not shared.</summary>
    public SharedStatuses? Shared { get; init; }

    /// <summary>Tells whether the node has room; null to let the node find out itself.</summary>
    public AdmissionGate? Gate { get; init; }

    /// <summary>Passes a transaction to the node once. If it is already known and was not rejected, only its ID is returned, also under
    /// overload. One that finds no room is neither verified nor remembered, so it displaces no status of an admitted one.</summary>
    public SubmissionOutcome Submit(ReadOnlyMemory<byte> transaction)
    {
        string id = Convert.ToHexStringLower(SHA256.HashData(transaction.Span).AsSpan(0, IdBytes));
        lock (_gate)
        {
            if (IsUnderWay(id))
                return new SubmissionOutcome(id, null);
        }
        if (Gate?.Grant(1, promised: 0, MonotonicClock.Instance.Now) == 0)
            return new SubmissionOutcome(null, "overloaded");
        if (verifier is not null && !verifier.Verify(transaction.Span))
            return new SubmissionOutcome(null, "invalid");
        var made = new Entry(id, transaction, time) { Shared = Shared };
        lock (_gate)
        {
            // Check again: the signature was verified outside the lock, and the same transaction may have arrived meanwhile. Checking and
            // submitting must be one step.
            if (IsUnderWay(id))
                return new SubmissionOutcome(id, null);
            Remember(made);
            submit(new TransactionGroup([MonotonicClock.Instance.Now.Nanoseconds], transaction, made));
        }
        Shared?.Share(made);
        return made.Rejection is { } refused ? new SubmissionOutcome(null, refused) : new SubmissionOutcome(id, null);
    }

    /// <summary>Returns the status of a transaction; null if it is unknown, or no longer remembered.</summary>
    public TransactionStatus? Find(string id)
    {
        lock (_gate)
            return _byId.TryGetValue(id, out Entry? found) ? found.Status : null;
    }

    /// <summary>Returns all remembered transactions.</summary>
    public IReadOnlyList<IStatusSource> Remembered()
    {
        lock (_gate)
            return [.. _byId.Values];
    }

    private bool IsUnderWay(string id) => _byId.TryGetValue(id, out Entry? known) && known.Rejection is null;

    private void Remember(Entry made)
    {
        if (!Forget(made.Id))
            _order.Enqueue(made.Id);
        _byId[made.Id] = made;
        nonces?.Expect(made.Transfer, made.OnNonce);
        while (_order.Count > entriesMax)
            Forget(_order.Dequeue());
    }

    private bool Forget(string id)
    {
        if (!_byId.Remove(id, out Entry? known))
            return false;
        nonces?.Forget(known.Transfer, known.OnNonce);
        return true;
    }

    private sealed class Entry(string id, ReadOnlyMemory<byte> bytes, TimeProvider time) : ISubmitter, IStatusSource
    {
        private readonly DateTimeOffset _admitted = time.GetUtcNow();
        private volatile string? _rejection;
        private volatile string? _nonceStatus;
        private long _finalTicks;

        public Transfer Transfer => Transfer.Read(bytes.Span);

        public string Id { get; } = id;

        public SharedStatuses? Shared { get; init; }

        public string? Rejection => _rejection;

        public TransactionStatus Status
        {
            get
            {
                long ticks = Interlocked.Read(ref _finalTicks);
                string status = _rejection is not null ? "REJECTED" : ticks > 0 ? "FINALIZED" : "PENDING";
                return new TransactionStatus(Id, status, _admitted, ticks > 0 ? new DateTimeOffset(ticks, TimeSpan.Zero) : null, bytes)
                {
                    NonceStatus = _nonceStatus,
                };
            }
        }

        public void OnNonce(NonceStatus status)
        {
            _nonceStatus = status switch
            {
                NonceStatus.New => "NEW",
                NonceStatus.Used => "USED",
                _ => "TOO_OLD",
            };
            Shared?.Share(this);
        }

        public void OnFinal(int first, int count)
        {
            Interlocked.Exchange(ref _finalTicks, time.GetUtcNow().UtcTicks);
            Shared?.Share(this);
        }

        public void OnRejected(int first, int count, RejectionReason reason)
        {
            _rejection = reason.ToString().ToLowerInvariant();
            Shared?.Share(this);
        }
    }
}
