using System.Buffers.Binary;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Storage.States.Whole;

/// <summary>Writes a new <see cref="AccountFile"/> piece by piece. Each piece is synced: dirty pages count against a container's memory,
/// and one long sync would hold up the log. Not thread-safe.</summary>
internal sealed class AccountFileWriter(StorePath folder, WholeMark mark, StateStoreSettings settings, StorageCounters counters)
    : IDisposable
{
    private const int BlocksPerPiece = WholeCheckpoint.PieceBytes / AccountFile.BlockBytes;

    private readonly IFile _file = mark.PathIn(folder).Open(FileUse.Replace);
    private readonly int _blockBytes = AccountFile.BlockBytesIn(folder);
    private readonly byte[] _piece = NewPiece(folder, mark);

    private int _filled;
    private long _written;

    /// <summary>The mark that names the file.</summary>
    public WholeMark Mark => mark;

    /// <summary>Bytes of accounts so far.</summary>
    public long Length { get; private set; }

    /// <summary>Whether the file has all accounts. It is durable then, with its name.</summary>
    public bool IsComplete => Length == mark.Accounts.Words * sizeof(long);

    /// <summary>Appends bytes of accounts; not more than are missing.</summary>
    /// <exception cref="IOException">A write or a sync failed.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            long block = Length / _blockBytes;
            int inBlock = (int)(Length % _blockBytes);
            int taken = Math.Min(bytes.Length, _blockBytes - inBlock);
            bytes[..taken].CopyTo(_piece.AsSpan(_filled));
            bytes = bytes[taken..];
            (_filled, Length, inBlock) = (_filled + taken, Length + taken, inBlock + taken);
            if (inBlock < _blockBytes && !IsComplete)
                return;
            BinaryPrimitives.WriteUInt32LittleEndian(
                _piece.AsSpan(_filled), AccountFile.ChecksumOf(mark, block, _piece.AsSpan(_filled - inBlock, inBlock)));
            _filled += sizeof(uint);
            if (_filled == _piece.Length || IsComplete)
                WritePiece();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private static byte[] NewPiece(StorePath folder, WholeMark mark)
    {
        int blockBytes = AccountFile.BlockBytesIn(folder);
        long blocksOfFile = (mark.Accounts.Words * sizeof(long) / blockBytes) + 1;
        int blocks = (int)Math.Min(folder.Machine.Constants.Of(NodeConstant.AccountBlocksPerSync, BlocksPerPiece), blocksOfFile);
        return GC.AllocateUninitializedArray<byte>(blocks * (blockBytes + sizeof(uint)));
    }

    private void WritePiece()
    {
        settings.Disk?.BeforeWrite();
        using (settings.IsSynced ? counters.SyncTimes.Time(folder.Machine) : default)
        {
            _file.Write(_piece.AsSpan(0, _filled), _written);
            counters.Wrote(_filled);
            (_written, _filled) = (_written + _filled, 0);
            if (!settings.IsSynced)
                return;
            _file.Sync();
        }
        _file.Uncache();
        if (IsComplete)
            folder.SyncFolder();
    }
}
