using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>The log of a node, written by the measuring thread. Stores bodies of batches in segment files, each durable before the next.
/// Reuses old segments, as a node does that has run for a while.</summary>
internal sealed class DurableLog : IDisposable
{
    /// <summary>Size of a small body, bytes: some 13 transactions.</summary>
    public const int Small = 4_096;

    /// <summary>Size of a large body, bytes: some 3,000 transactions.</summary>
    public const int Large = 1 << 20;

    private const long SegmentBytes = 16 << 20;

    private static readonly NodeId Origin = NodeId.Business(1);

    private readonly ProbeFolder _folder;
    private readonly SegmentLog _log;
    private readonly LogWrites _writes;
    private readonly byte[] _content = SampleTransaction.Bytes(0, Large);
    private readonly BatchDigest _digest = BatchDigest.Described(1);
    private long _sequence;

    /// <summary>Creates the log and writes until there are segments to reuse.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public DurableLog(string folder)
    {
        _folder = new ProbeFolder(folder, "log");
        var contents = new LogContents();
        var settings = new SegmentLogSettings { SegmentBytes = SegmentBytes };
        _log = SegmentLog.Open(LocalMachine.At(_folder.Path), settings, new StorageCounters(), contents, []);
        _writes = new LogWrites(_log, contents, new Lock());
        while (_log.LastSegment < 4)
            Write(Large);
    }

    /// <summary>Makes the body of a batch durable.</summary>
    /// <param name="bytes">Size of the body; at most <see cref="Large"/>.</param>
    public void Write(int bytes)
    {
        _sequence++;
        var id = new BatchId(Origin, 1, _sequence);
        _writes.Write(new BatchBody(
            new BatchReference(id, _digest, Math.Max(1, bytes / SampleTransaction.SignedSize), bytes),
            new Payload(bytes, _content.AsMemory(0, bytes))));
        _log.Commit();
        // The body is no longer needed, so its segment can be reused once the next one has started.
        _writes.Drop(id);
        if (_log.FirstSegment < _log.LastSegment)
            _log.RemoveBefore(_log.LastSegment);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _log.Dispose();
        _folder.Dispose();
    }
}
