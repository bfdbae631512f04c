using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Segments;

/// <summary>The search behind a damaged record skips what cannot be a header. It must miss none.</summary>
public sealed class SegmentScanTests : IDisposable
{
    private const int BufferBytes = 1 << 20;
    private const int FileBytes = BufferBytes + 96;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void An_acknowledged_record_is_found_at_the_start_across_the_end_of_the_buffer_and_at_the_end_of_the_file(byte filler)
    {
        IEnumerable<int> nearEnd = Enumerable.Sequence(BufferBytes - 64, FileBytes - RecordHeader.Size, RecordHeader.Alignment);
        Assert.All([8, 16, .. nearEnd], offset =>
        {
            byte[] bytes = new byte[FileBytes];
            Array.Fill(bytes, filler);
            new RecordHeader(RecordKind.Incarnation, 0, 0, 0, 0, DurableTo: 8).Write(bytes.AsSpan(offset), 1, offset);

            Assert.Equal(offset, Search(bytes));
        });
    }

    private long? Search(byte[] bytes)
    {
        StorePath path = Segment.PathOf(LocalMachine.At(_folder.Path), 1);
        File.WriteAllBytes(path, bytes);
        using IFile file = path.Open(FileUse.Scan);
        return new SegmentScan(path, 1, new FileWindow(file, path.Machine.Constants)).AcknowledgedBehind(0);
    }
}
