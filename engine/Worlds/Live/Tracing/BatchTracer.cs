using Aurigraph.Consensus.Log;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Tracing;

/// <summary>Turns the events of a node into the spans of sampled batches. It runs on the node's threads, so it never waits, and all that it
/// remembers is bounded. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="add">Takes a span. Must not block.</param>
internal sealed class BatchTracer(NodeId node, Action<BatchSpan> add)
{
    private const int BatchesMax = 1_000;
    private const int TransactionsMax = 10_000;

    /// <summary>Each transaction whose trace is remembered costs a hash on the node's thread.</summary>
    private const int TransactionsPerBatchMax = 1_000;

    private readonly Lock _gate = new();
    private readonly LatestEntries<BatchId, Times> _times = new(BatchesMax);
    private readonly LatestEntries<string, string> _traces = new(TransactionsMax);
    private volatile bool _leads;

    private static VirtualTime Now => MonotonicClock.Instance.Now;

    /// <summary>Returns the batch of an entry if it is sampled; otherwise null.</summary>
    public static BatchReference? SampledIn(LogEntry entry) =>
        entry.Payload is BatchPayload { Reference: var batch } && BatchTrace.IsSampled(batch.Id) ? batch : null;

    /// <summary>Returns the ID of the trace of a transaction that was submitted here and is final; null if it was not sampled, or is no
    /// longer remembered.</summary>
    public string? TraceOf(string transaction)
    {
        lock (_gate)
            return _traces.Find(transaction);
    }

    /// <summary>Takes in an event of the node.</summary>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case LeaderChanged view:
                _leads = view.Leader == node;
                break;
            case BodyDurable body when BatchTrace.IsSampled(body.Reference.Id):
                TimesOf(body.Reference).BodyDurable = Now;
                break;
            case LogAppended appended:
                ForSampled(appended.Entries, static (tracer, batch, index) => tracer.OnAppended(batch, index));
                break;
            case Durable durable:
                ForSampled(durable.Entries, static (tracer, batch, i) => tracer.End("store", batch, i, tracer.TimesOf(batch).Appended));
                break;
            case Committed committed:
                ForSampled(committed.Entries, static (tracer, batch, index) => tracer.OnCommitted(batch, index));
                break;
            case Applied { IsSkipped: false, Reference: { } batch } applied when BatchTrace.IsSampled(batch.Id):
                End("apply", batch, applied.Index, TimesOf(batch).Committed);
                break;
            case BatchFinal { Batch.Reference: { } batch } final when BatchTrace.IsSampled(batch.Id):
                OnFinal(final.Batch, batch);
                break;
            default:
                break;
        }
    }

    /// <summary>Adds a span that ends now. Without a known start, it is an instant.</summary>
    public void End(string name, BatchReference batch, LogIndex index, VirtualTime? start)
    {
        VirtualTime now = Now;
        add(new BatchSpan(name, batch, start ?? now, now) { Index = index });
    }

    private void ForSampled(IReadOnlyList<LogEntry> entries, Action<BatchTracer, BatchReference, LogIndex> step)
    {
        for (int i = 0; i < entries.Count; i++)
        {
            if (SampledIn(entries[i]) is { } batch)
                step(this, batch, entries[i].Index);
        }
    }

    private void OnAppended(BatchReference batch, LogIndex index)
    {
        Times times = TimesOf(batch);
        times.Appended = Now;
        if (_leads)
            End("order", batch, index, times.BodyDurable);
    }

    private void OnCommitted(BatchReference batch, LogIndex index)
    {
        Times times = TimesOf(batch);
        times.Committed = Now;
        if (_leads)
            End("commit", batch, index, times.Appended);
    }

    private void OnFinal(OriginBatch batch, BatchReference reference)
    {
        TransactionGroup first = batch.Groups[0];
        // A driver tells when a transaction was due, and it may send it early.
        VirtualTime submitted = new(Math.Min(first.Scheduled[0], first.AdmittedAt.Nanoseconds));
        add(new BatchSpan(BatchSpan.Root, reference, submitted, Now)
        {
            Transaction = TransactionIntake.IdOf(first.Transactions().FirstOrDefault().Span),
        });
        add(new BatchSpan("admit", reference, submitted, first.AdmittedAt));
        add(new BatchSpan("batch", reference, first.AdmittedAt, batch.ClosedAt));

        // Only transactions that came alone have a status, which names the trace.
        string trace = BatchTrace.Of(reference).TraceId;
        IEnumerable<ReadOnlyMemory<byte>> alone = batch.Groups.Where(g => g.Count == 1 || g.Submitter is GatheredGroup)
            .SelectMany(g => g.Transactions());
        foreach (ReadOnlyMemory<byte> transaction in alone.Take(TransactionsPerBatchMax))
        {
            string id = TransactionIntake.IdOf(transaction.Span);
            lock (_gate)
                _traces.Set(id, trace);
        }
    }

    private Times TimesOf(BatchReference batch)
    {
        lock (_gate)
            return _times.Find(batch.Id) ?? _times.Set(batch.Id, new Times());
    }

    /// <summary>When a validator took each step. Only the actor of its replica writes them.</summary>
    private sealed class Times
    {
        public VirtualTime? BodyDurable { get; set; }

        public VirtualTime? Appended { get; set; }

        public VirtualTime? Committed { get; set; }
    }

    /// <summary>A map that forgets its oldest keys.</summary>
    private sealed class LatestEntries<TKey, TValue>(int most)
        where TKey : notnull
        where TValue : class
    {
        private readonly Dictionary<TKey, TValue> _values = [];
        private readonly Queue<TKey> _order = new();

        public TValue? Find(TKey key) => _values.GetValueOrDefault(key);

        public TValue Set(TKey key, TValue value)
        {
            if (!_values.ContainsKey(key))
                _order.Enqueue(key);
            _values[key] = value;
            if (_order.Count > most)
                _values.Remove(_order.Dequeue());
            return value;
        }
    }
}
