using Aurigraph.Live.Journal;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Systems;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Hosts.Serving;

/// <summary>Sends the coordinator the journals and counters of a host while its run goes on, so that a host that dies takes only its last
/// moments with it. What cannot be sent waits in the journals on disk. Thread-safe.</summary>
internal sealed class HostReporter : IDisposable
{
    private const int PartBytes = 1 << 18;

    /// <summary>Histograms are large, and only the progress of the run needs them.</summary>
    private const int ReportsPerHistogram = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly ManualResetEventSlim _stop = new(false, spinCount: 0);
    private readonly LocalHost _host;
    private readonly MemberLink _link;
    private readonly Func<IReadOnlyList<(NodeId, int, HostFailure)>> _ended;
    private readonly (NodeId Node, JournalTail Tail)[] _journals;
    private readonly Thread _thread;
    private int _acknowledged;
    private long _reports;

    /// <summary>Starts to report.</summary>
    /// <param name="host">The host.</param>
    /// <param name="folder">The folder of its run.</param>
    /// <param name="link">Leads to the coordinator.</param>
    /// <param name="ended">Returns the nodes that have ended by themselves since its last call.</param>
    public HostReporter(LocalHost host, RunFolder folder, MemberLink link, Func<IReadOnlyList<(NodeId, int, HostFailure)>> ended)
    {
        (_host, _link, _ended) = (host, link, ended);
        _journals = [.. host.Nodes.Select(n => (n, new JournalTail(folder.JournalOf(n)))),
            (NodeId.None, new JournalTail(folder.DriverJournalOf(null)))];
        _thread = new Thread(Run) { IsBackground = true, Name = "host reports" };
        _thread.Start();
    }

    /// <summary>Sends all that has happened so far.</summary>
    public void Report()
    {
        lock (_gate)
        {
            if (_stop.IsSet)
                return;
            // Both before the journals, which must hold all that led to them.
            (IReadOnlyList<(NodeId, int, HostFailure)> ended, HostState state) = (_ended(), _host.State);
            // One message for all journals, if they fit: each message wakes the coordinator.
            List<JournalPart> parts = [];
            foreach (JournalPart part in _journals.SelectMany(j => PartsOf(j.Node, j.Tail.ReadToEnd())))
            {
                parts.Add(part);
                if (parts.Sum(p => p.Records.Length) < PartBytes)
                    continue;
                Send(new HostMessage.Journals(parts));
                parts.Clear();
            }
            IReadOnlyList<(ulong, int)> acknowledged = _host.Acknowledged.After(_acknowledged);
            _acknowledged += acknowledged.Count;
            bool isFull = _reports++ % ReportsPerHistogram == 0;
            LatencyHistogram? finality = isFull ? _host.TakeRecentFinality() : null;
            Send(new HostMessage.Report(
                parts, state, acknowledged, ended, finality is { Count: > 0 } ? finality : null,
                isFull ? SystemCalls.Current.ReadTicks() : null));
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _stop.Set();
        _thread.Join();
        lock (_gate)
            Array.ForEach(_journals, j => j.Tail.Dispose());
        _stop.Dispose();
    }

    private void Run()
    {
        try
        {
            while (!_stop.Wait(Interval))
                Report();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // The coordinator ends the link for a failure that it has not asked about, and names the cause.
            var failure = new HostFailure($"its journals cannot be read: {problem.Message}", IsRefusal: false, IsOutOfMemory: false);
            _link.Send(new HostMessage.Reply(null, failure));
        }
    }

    private void Send(HostMessage message)
    {
        _link.WaitForRoom();
        _link.Send(message);
    }

    private static IEnumerable<JournalPart> PartsOf(NodeId node, IReadOnlyList<JournalRecord> records)
    {
        using var part = new MemoryStream();
        using var writer = new BinaryWriter(part);
        foreach ((int i, JournalRecord record) in records.Index())
        {
            writer.Write(record.Bytes.Length);
            writer.Write(record.Bytes.Span);
            if (part.Length < PartBytes && i < records.Count - 1)
                continue;
            yield return new JournalPart(node, part.ToArray());
            part.SetLength(0);
        }
    }
}
