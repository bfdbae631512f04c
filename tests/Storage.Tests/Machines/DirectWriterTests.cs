using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;

namespace Aurigraph.Storage.Tests.Machines;

public sealed class DirectWriterTests : IDisposable
{
    private const int Block = IDirectWriter.BlockBytes;
    private const int FileBytes = 12 << 20;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [RequiresTheory(Need.Linux)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Writes_of_any_size_continue_the_kept_bytes_and_are_seen_by_a_reader_that_has_read_their_block_before(int seed)
    {
        var random = new Random(seed);
        int[] sizes = [1, 8, Block - 32, Block - 8, Block, Block + 8, 70_000, (2 << 20) - 16, 2 << 20, (2 << 20) + 4_000];
        using var writer = new DirectWriter();
        foreach (string name in new[] { "first", "second" })
        {
            byte[] content = new byte[FileBytes];
            random.NextBytes(content);
            using IFile file = LocalMachine.At(_folder.Path).Child(name).Open(FileUse.CreateNew, FileBytes);
            writer.Begin(Path.Combine(_folder.Path, name));
            int end = 0;
            for (int size; end + (size = sizes[random.Next(sizes.Length)]) + (2 * Block) < FileBytes; end += size)
            {
                int cut = random.Next(size);
                int zeros = ((end + size + 32 + Block - 1) / Block * Block) - (end + size);
                writer.Write([content.AsMemory(end, cut), content.AsMemory(end + cut, size - cut), new byte[zeros]], size);

                int from = Math.Max(0, end - Block);
                Assert.True(Read(file, from, end + size + zeros).SequenceEqual([.. content[from..(end + size)], .. new byte[zeros]]));
            }
            Assert.True(Read(file, 0, end).SequenceEqual(content.AsSpan(0, end)));
        }
    }

    [Requires(Need.Linux)]
    public void A_write_that_the_device_refuses_goes_through_the_page_cache()
    {
        using IFile file = LocalMachine.At(_folder.Path).Child("odd").Open(FileUse.CreateNew);
        using var writer = new DirectWriter();
        writer.Begin(Path.Combine(_folder.Path, "odd"));

        writer.Write(["no whole block"u8.ToArray()], keptBytes: 9);
        writer.Write(["sector"u8.ToArray()], keptBytes: 6);

        Assert.Equal("no whole sector"u8, Read(file, 0, 15));
    }

    private static ReadOnlySpan<byte> Read(IFile file, int from, int to)
    {
        byte[] bytes = new byte[to - from];
        return bytes.AsSpan(0, file.Read(bytes, from));
    }
}
