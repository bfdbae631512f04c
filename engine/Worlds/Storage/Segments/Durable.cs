using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>Sequences of writes and syncs that make files and folders durable.</summary>
internal static class Durable
{
    private const int PageBytes = 4096;

    /// <summary>A multiple of the largest unit in which Linux caches a file.</summary>
    private const int PieceBytes = 4 << 20;

    /// <summary>Makes a file durable that this process has not written. Does nothing if it is missing.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void SyncIfPresent(StorePath path)
    {
        using IFile? file = OpenIfPresent(path);
        if (file is null)
            return;
        try
        {
            file.Sync(withMetadata: true);
        }
        catch (IOException)
        {
            // The system reports the failure only once, and then takes the pages for written. The next sync must try them again.
            path.Machine.Reached(RarePaths.StartSyncFailed);
            using IFile writable = path.Open(FileUse.Change);
            WriteAgain(writable, 0, writable.Length, path.Machine.Constants);
            throw;
        }
    }

    /// <summary>Writes the bytes of a file from one offset up to another again, so that the next sync includes them.</summary>
    /// <exception cref="IOException">A read or a write failed.</exception>
    public static void WriteAgain(IFile file, long from, long until, NodeConstants constants)
    {
        int pieceBytes = constants.Of(NodeConstant.RewriteBytes, PieceBytes);
        long at = from - (from % PageBytes);
        byte[] buffer = new byte[Math.Min(pieceBytes, until - at)];
        while (at < until)
        {
            long piece = at - (at % pieceBytes);
            Span<byte> bytes = buffer.AsSpan(0, (int)(Math.Min(piece + pieceBytes, until) - at));
            int read = file.Read(bytes, at);
            if (read < bytes.Length)
                throw new EndOfStreamException($"The file ends at {at + read}, not at {until}.");
            // A page whose write has failed may also be wrong about its block on the disk. A new page looks that up again.
            file.Uncache(piece, pieceBytes);
            file.Write(bytes, at);
            at += bytes.Length;
        }
    }

    /// <summary>Creates a folder and its missing parents. Their names are durable on return. Does nothing if it exists.</summary>
    /// <exception cref="IOException">A folder cannot be created or synced.</exception>
    public static void CreateFolder(StorePath folder)
    {
        if (folder.IsFolder || folder.Parent is not { } parent)
            return;
        CreateFolder(parent);
        folder.Machine.Files.CreateFolder(folder);
        parent.SyncFolder();
    }

    /// <summary>Replaces a small file atomically: after a crash it has the old or the new content. Without syncs, a power loss may
    /// leave neither.</summary>
    /// <exception cref="IOException">The write or a sync failed.</exception>
    public static void Replace(StorePath path, ReadOnlySpan<byte> content, bool isSynced = true)
    {
        StorePath fresh = path with { Text = path.Text + ".new" };
        try
        {
            using IFile file = fresh.Open(FileUse.Replace);
            file.Write(content, 0);
            if (isSynced)
                file.Sync(withMetadata: true);
        }
        catch (IOException) when (fresh.IsFile)
        {
            fresh.Delete();
            throw;
        }
        fresh.RenameTo(path);
        if (isSynced)
            path.Machine.Files.SyncFolder(Path.GetDirectoryName(path.Text)!);
    }

    private static IFile? OpenIfPresent(StorePath path)
    {
        try
        {
            return path.Open(FileUse.Sync);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }
}
