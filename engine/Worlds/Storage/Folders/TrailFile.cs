using Aurigraph.Node.Agreement;

namespace Aurigraph.Storage.Folders;

/// <summary>The file in which a data folder keeps its <see cref="LedgerTrail"/>.</summary>
internal static class TrailFile
{
    /// <summary>The name of the file.</summary>
    public const string Name = "trail";

    // EIO.
    private const int InputOutputError = 5;

    /// <summary>Reads the trail of a data folder; an empty one if it has none, or if the disk has lost it.</summary>
    /// <exception cref="DataFolderException">The file cannot be read.</exception>
    public static LedgerTrail Read(StorePath folder)
    {
        StorePath path = folder.Child(Name);
        try
        {
            return LedgerTrail.Read(path.IsFile ? ReadOrGiveUp(path) : [], folder.Machine.Constants);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                FolderError.Unrecognised, path, failure.Message, "Let the node's user read and write this file", failure);
        }
    }

    /// <summary>Writes changes into a data folder. The trail may be used meanwhile.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to it is denied.</exception>
    public static void Write(StorePath folder, (long Offset, byte[] Bytes) changes)
    {
        using IFile file = folder.Child(Name).Open(FileUse.ChangeOrCreate);
        file.Write(changes.Bytes, changes.Offset);
    }

    /// <summary>After a failed write, Linux can refuse to read that page until the disk is mounted again. The file is then deleted, which
    /// loses no more than a power failure may, and lets the node start.</summary>
    private static byte[] ReadOrGiveUp(StorePath path)
    {
        try
        {
            using IFile file = path.Open(FileUse.Read);
            byte[] content = new byte[Math.Clamp(file.Length, 1, LedgerTrail.FileBytesMax)];
            file.Read(content, 0);
            return content;
        }
        catch (IOException failure) when (failure.HResult == InputOutputError)
        {
            path.Delete();
            return [];
        }
    }
}
