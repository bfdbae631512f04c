using System.Diagnostics;
using Aurigraph.Consensus.Log;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Replication;

/// <summary>An origin in the leader's process. It proposes one batch per entry and is notified of commits immediately. Messages of the
/// validator to the origin end here; all others go to the network.</summary>
internal sealed class LocalOrigin(INetworkPort network) : INetworkPort
{
    /// <summary>ID of the origin.</summary>
    public static readonly NodeId Id = NodeId.Business(1);

    private INetworkReceiver? _validator;
    private Run? _run;

    /// <summary>Sets the validator of this process; call it before the node starts.</summary>
    public void Bind(INetworkReceiver validator) => _validator = validator;

    /// <inheritdoc/>
    public SendResult Send(NodeId to, NetworkMessage message, TrafficClass trafficClass)
    {
        if (to != Id)
            return network.Send(to, message, trafficClass);
        if (message is ProposalRejected rejected)
            Volatile.Read(ref _run)?.Fail(Refusal(rejected));
        return SendResult.Accepted;
    }

    /// <summary>Called when the leader commits entries: they are durable on a quorum.</summary>
    public void Committed(IReadOnlyList<LogEntry> entries)
    {
        if (Volatile.Read(ref _run) is not { } run)
            return;
        for (int i = entries.Count - 1; i >= 0; i--)
        {
            if (entries[i].Payload is BatchPayload { Reference.Id: var id } && id.Incarnation == run.Incarnation)
            {
                run.CommittedTo(id.Sequence);
                return;
            }
        }
    }

    /// <summary>Proposes entries for a time and waits until all are committed.</summary>
    public async Task<Figures> RunAsync(Load load, double seconds)
    {
        var run = new Run(Stopwatch.GetTimestamp());
        Volatile.Write(ref _run, run);
        Figures figures = await Task.Factory.StartNew(() => Drive(run, load, seconds), CancellationToken.None,
            TaskCreationOptions.LongRunning, TaskScheduler.Default).ConfigureAwait(false);
        Volatile.Write(ref _run, null);
        return figures;
    }

    private static Exception Refusal(ProposalRejected rejected)
    {
        string what = $"The leader rejected entry {rejected.First}: {rejected.Reason}.";
        return rejected.Reason == ProposalRejection.NotLeader ? new LeadershipLostException(what) : new InvalidOperationException(what);
    }

    private Figures Drive(Run run, Load load, double seconds)
    {
        var latencies = new Latencies();
        var proposedAt = new Queue<long>();
        long started = Stopwatch.GetTimestamp();
        long deadline = started + (long)(seconds * Stopwatch.Frequency);
        long proposed = 0;
        long known = 0;
        while (true)
        {
            long committed = run.WaitBeyond(known, proposed - known >= load.InFlight ||
                (proposed > known && Stopwatch.GetTimestamp() >= deadline));
            long now = Stopwatch.GetTimestamp();
            for (; known < committed; known++)
                latencies.Add(now - proposedAt.Dequeue());
            if (now >= deadline && proposed == known)
                return new Figures(known, (now - started) / (double)Stopwatch.Frequency, latencies.Quantile(0.5), latencies.Quantile(0.99));
            while (now < deadline && proposed - known < load.InFlight)
            {
                proposed++;
                byte[] content = load.NewContent(run.Incarnation + proposed);
                proposedAt.Enqueue(Stopwatch.GetTimestamp());
                var reference = new BatchReference(new BatchId(Id, run.Incarnation, proposed), BatchDigest.Of(content),
                    load.ItemsPerEntry, content.Length);
                // Trusted like the bodies of every origin that runs in a validator's process.
                var body = new BatchBody(reference, new Payload(content.Length, content)) { IsTrusted = true };
                _validator!.Receive(Id, new Proposal([reference], body), TrafficClass.Bulk);
            }
        }
    }

    /// <summary>Tracks the committed entries of one run.</summary>
    private sealed class Run(long incarnation)
    {
        private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
        private readonly object _gate = new();
        private long _committed;
        private Exception? _failure;

        public long Incarnation { get; } = incarnation;

        public void CommittedTo(long sequence)
        {
            lock (_gate)
            {
                _committed = Math.Max(_committed, sequence);
                Monitor.Pulse(_gate);
            }
        }

        public void Fail(Exception why)
        {
            lock (_gate)
            {
                _failure ??= why;
                Monitor.Pulse(_gate);
            }
        }

        /// <summary>Returns the number of committed entries. Optionally waits until it exceeds <paramref name="known"/>.</summary>
        public long WaitBeyond(long known, bool wait)
        {
            lock (_gate)
            {
                while (wait && _committed <= known && _failure is null)
                {
                    if (!Monitor.Wait(_gate, Timeout))
                        throw new LeadershipLostException($"Nothing was committed in {Timeout.TotalSeconds:0} s after entry {known}.");
                }
                return _failure is null ? _committed : throw _failure;
            }
        }
    }
}
