using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Whole;

/// <summary>Reads the file of a whole checkpoint: the <see cref="AccountSettings.Words"/> in blocks, each followed by a CRC-32C that also
/// covers the numbers of the file and of the block. It stays readable after it was deleted. The accounts that it gives include the
/// <see cref="AmendedWords"/>. Not thread-safe.</summary>
internal sealed class AccountFile : IImageAccounts
{
    /// <summary>Bytes of accounts in a usual block; the last one may have fewer.</summary>
    public const int BlockBytes = FrozenAccounts.PartWords * sizeof(long);

    private readonly WholeMark _mark;
    private readonly StorePath _path;
    private readonly IFile _file;
    private readonly IKeyValueReader _database;
    private readonly int _blockBytes;

    // A block with its checksum.
    private readonly byte[] _block;

    /// <summary>Opens the file that the mark of a database names.</summary>
    /// <exception cref="CorruptStoreException">The file is missing.</exception>
    public AccountFile(StorePath folder, WholeMark mark, IKeyValueReader database)
    {
        (_mark, _path, _blockBytes, _database) = (mark, mark.PathIn(folder), BlockBytesIn(folder), database);
        _block = new byte[_blockBytes + sizeof(uint)];
        if (!_path.IsFile)
            throw new CorruptStoreException(_path, 0, "the state store is damaged: the file with its accounts is missing");
        _file = _path.Open(FileUse.Read);
    }

    /// <inheritdoc/>
    public long Length => _mark.Accounts.Words * sizeof(long);

    /// <summary>Bytes of accounts in a block of the files in a folder.</summary>
    public static int BlockBytesIn(StorePath folder) =>
        folder.Machine.Constants.Of(NodeConstant.AccountBlockWords, FrozenAccounts.PartWords) * sizeof(long);

    /// <summary>The checksum of a block.</summary>
    public static uint ChecksumOf(WholeMark mark, long block, ReadOnlySpan<byte> content) =>
        Crc32C.Append(Crc32C.Append(Crc32C.Of(content), (uint)mark.Number), (uint)block);

    /// <summary>Reads all blocks in order.</summary>
    /// <param name="visit">Receives the place of a block's first number, and its numbers.</param>
    /// <exception cref="CorruptStoreException">A block is damaged.</exception>
    public void Visit(Action<long, ReadOnlySpan<long>> visit)
    {
        for (long block = 0; block * _blockBytes < Length; block++)
            visit(block * _blockBytes / sizeof(long), MemoryMarshal.Cast<byte, long>(Block(block)));
        _file.Uncache();
    }

    /// <inheritdoc/>
    public void Read(long offset, Span<byte> part)
    {
        for (int done = 0; done < part.Length;)
        {
            ReadOnlySpan<byte> rest = Block((offset + done) / _blockBytes)[(int)((offset + done) % _blockBytes)..];
            int length = Math.Min(rest.Length, part.Length - done);
            rest[..length].CopyTo(part[done..]);
            done += length;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private ReadOnlySpan<byte> Block(long block)
    {
        int length = (int)Math.Min(_blockBytes, Length - (block * _blockBytes));
        long at = block * _block.Length;
        Span<byte> stored = _block.AsSpan(0, length + sizeof(uint));
        int read = _file.Read(stored, at);
        if (read < stored.Length)
            throw new CorruptStoreException(_path, at + read, "the state store is damaged: the file with its accounts ends too early");
        if (BinaryPrimitives.ReadUInt32LittleEndian(stored[length..]) != ChecksumOf(_mark, block, stored[..length]))
            throw new CorruptStoreException(_path, at, "the state store is damaged: a block of accounts does not match its checksum");
        if (_mark.IsAmended)
            AmendedWords.Apply(_database, _mark, _path, block * _blockBytes / sizeof(long), _block.AsMemory(0, length));
        return stored[..length];
    }
}
