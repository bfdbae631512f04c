using Aurigraph.Units;

namespace Aurigraph.Storage.Machines;

/// <summary>A path on a machine. See <see cref="IFileSystem"/> for what its members promise and throw.</summary>
/// <param name="Machine">The machine.</param>
/// <param name="Text">The path, as messages show it.</param>
public readonly record struct StorePath(IStoreMachine Machine, string Text)
{
    /// <summary>The last part of the path.</summary>
    public string Name => Path.GetFileName(Text);

    /// <summary>Whether it names a file.</summary>
    public bool IsFile => Machine.Files.IsFile(Text);

    /// <summary>Whether it names a folder.</summary>
    public bool IsFolder => Machine.Files.IsFolder(Text);

    /// <summary>The folder that contains it; null for a root.</summary>
    public StorePath? Parent => Machine.Files.ParentOf(Text) is { } parent ? new StorePath(Machine, parent) : null;

    /// <summary>The path as text.</summary>
    public static implicit operator string(StorePath path) => path.Text;

    /// <summary>A file or folder in this folder.</summary>
    public StorePath Child(string name) => new(Machine, Path.Combine(Text, name));

    /// <summary>The names in this folder, in any order; none if it is missing.</summary>
    public IEnumerable<string> Names() => IsFolder ? Machine.Files.NamesIn(Text) : [];

    /// <summary>The files and folders in this folder whose names pass a test, sorted; none if it is missing.</summary>
    public StorePath[] Children(Func<string, bool> hasName) => [.. Names().Where(hasName).Order(StringComparer.Ordinal).Select(Child)];

    /// <inheritdoc cref="IFileSystem.Open"/>
    public IFile Open(FileUse use, long reserved = 0) => Machine.Files.Open(Text, use, reserved);

    /// <summary>Reads the whole file. Devices and pipes count as empty.</summary>
    /// <param name="bytesMax">The longest valid file, in bytes.</param>
    /// <exception cref="FileTooLongException">The file is longer.</exception>
    public byte[] ReadBytes(long bytesMax = int.MaxValue)
    {
        long length = Machine.Files.LengthOf(Text);
        if (length > bytesMax)
            throw new FileTooLongException(Text, bytesMax);
        if (length == 0 && IsFile)
            return [];
        using IFile file = Open(FileUse.Scan);
        byte[] bytes = new byte[length];
        int done = file.Read(bytes, 0);
        return done == bytes.Length ? bytes : bytes[..done];
    }

    /// <summary>Reads the whole file as text.</summary>
    /// <inheritdoc cref="ReadBytes"/>
    public string ReadText(long bytesMax) => InputFile.Decode(ReadBytes(bytesMax));

    /// <inheritdoc cref="IFileSystem.Rename"/>
    public void RenameTo(StorePath newPath) => Machine.Files.Rename(Text, newPath.Text);

    /// <inheritdoc cref="IFileSystem.Delete"/>
    public void Delete() => Machine.Files.Delete(Text);

    /// <inheritdoc cref="IFileSystem.SyncFolder"/>
    public void SyncFolder() => Machine.Files.SyncFolder(Text);

    /// <inheritdoc/>
    public override string ToString() => Text;
}
