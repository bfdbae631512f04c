using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Storage.Logs;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Logs;

/// <summary>A log is read from a segment that began after the entries 1 to 3, and that has no entry of its own.</summary>
public sealed class LogContentsTests
{
    private const int BytesOfLastIndex = 1 + sizeof(long);

    private readonly LogContents _read = new();
    private readonly byte[] _base;

    public LogContentsTests()
    {
        var written = new LogContents();
        for (int index = 1; index <= 3; index++)
            written.Add(new LogEntry(new Term(1), new LogIndex(index), null), segment: 1, body: null);
        _base = written.ToBase();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void Entries_that_no_compaction_has_removed_are_missed(int compacted)
    {
        Open(_base, compacted);

        Assert.Contains($"entries {compacted + 1} to 3", Assert.Throws<CorruptStoreException>(() => _read.Complete("log")).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Entries_that_were_compacted_or_replaced_are_not_missed()
    {
        Open(_base, compacted: 1);
        _read.Truncate(new LogIndex(2));

        Assert.Null(Record.Exception(() => _read.Complete("log")));
    }

    [Fact]
    public void A_segment_of_an_earlier_release_still_opens()
    {
        Open(_base[..^BytesOfLastIndex], compacted: 0);

        Assert.Null(Record.Exception(() => _read.Complete("log")));
    }

    private void Open(byte[] first, int compacted)
    {
        _read.Visit(RecordKind.Base, segment: 2, first, []);
        if (compacted > 0)
            _read.Compact(new SnapshotMark(new LogIndex(compacted), new Term(1), new MemberConfiguration([NodeId.Validator(1)], [])));
    }
}
