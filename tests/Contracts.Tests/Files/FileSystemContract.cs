using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Files;

/// <summary>What the stores may expect of real and of simulated files, while nothing fails.</summary>
public abstract class FileSystemContract
{
    /// <summary>An empty folder.</summary>
    protected abstract StorePath Folder { get; }

    [Fact]
    public void A_file_reads_as_zeros_where_nothing_was_written()
    {
        using IFile file = Folder.Child("a").Open(FileUse.CreateNew, reserved: 10_000);
        Assert.Equal(0, file.Length);
        file.Write([new byte[] { 1, 2 }, new byte[] { 3 }], 4_095);
        file.Length = 4_097;
        file.Length = 4_099;

        byte[] bytes = new byte[10];

        Assert.Equal(5, file.Read(bytes, 4_094));
        Assert.Equal([0, 1, 2, 0, 0], bytes[..5]);
        Assert.Equal(0, file.Read(bytes, 4_099));
    }

    [Fact]
    public void A_rename_replaces_a_file_which_stays_readable_where_it_is_open()
    {
        Write("old", 1);
        Write("new", 2);
        using IFile old = Folder.Child("old").Open(FileUse.Read);
        byte[] bytes = new byte[1];

        Folder.Child("new").RenameTo(Folder.Child("old"));

        Assert.Equal(["old"], Folder.Names());
        Assert.Equal([2], Folder.Child("old").ReadBytes());
        Assert.Equal((1, 1), (old.Read(bytes, 0), bytes[0]));
    }

    [Fact]
    public void Each_use_creates_or_empties_a_file_as_it_says()
    {
        StorePath path = Folder.Child("a");
        Assert.Throws<FileNotFoundException>(() => path.Open(FileUse.Change));
        Write("a", 1, 2);

        Assert.Throws<IOException>(() => path.Open(FileUse.CreateNew));
        Assert.Throws<FileTooLongException>(() => path.ReadBytes(1));
        path.Open(FileUse.ChangeOrCreate).Dispose();
        Assert.Equal([1, 2], path.ReadBytes());
        path.Open(FileUse.Replace).Dispose();
        Assert.Empty(path.ReadBytes());
    }

    [Fact]
    public void Folders_are_created_with_their_parents_and_missing_ones_are_empty()
    {
        StorePath inner = Folder.Child("a").Child("b");
        Assert.Empty(inner.Names());

        Folder.Machine.Files.CreateFolder(inner);
        inner.Child("missing").Delete();

        Assert.True(inner is { IsFolder: true, IsFile: false });
        Assert.Equal([inner], inner.Parent!.Value.Children(_ => true));
    }

    private void Write(string name, params byte[] bytes)
    {
        using IFile file = Folder.Child(name).Open(FileUse.Replace);
        file.Write(bytes, 0);
    }
}
