using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>Our segment files. With a small <c>keep</c> old files are reused, as in a node that compacts its log.</summary>
internal sealed class SegmentCandidate : ICandidateLog, IRecordVisitor
{
    private readonly SegmentLog _log;
    private readonly RecordContent[] _content = new RecordContent[1];
    private readonly ContentAddress[] _address = new ContentAddress[1];
    private readonly byte[] _payload = new byte[64];
    private readonly long _keep;
    private long _visited;

    public SegmentCandidate(string folder, long keep)
    {
        _keep = keep;
        _log = SegmentLog.Open(LocalMachine.At(folder), new SegmentLogSettings(), new StorageCounters(), this, []);
    }

    public void Append(ReadOnlyMemory<byte> content)
    {
        _content[0] = RecordContent.Of(content);
        _log.Append(RecordKind.Body, _payload, _content, _address);
    }

    public void Commit()
    {
        _log.Commit();
        if (_log.LastSegment - _log.FirstSegment > _keep)
            _log.RemoveBefore(_log.LastSegment - _keep);
    }

    public long ReadAll() => _visited;

    public void Visit(RecordKind kind, long segment, ReadOnlySpan<byte> payload, ReadOnlySpan<ContentAddress> contents) => _visited++;

    public void Dispose() => _log.Dispose();
}
