using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Tests.Systems;

public sealed class DataDiskTests
{
    [Theory]
    [InlineData("tmpfs", true, "on tmpfs, which is memory")]
    [InlineData("zfs", true, "on zfs, which may serve direct reads from its own cache")]
    [InlineData("fuse", false, "on fuse, which refuses direct reads")]
    public void A_file_system_that_hides_the_disk_gets_a_warning(string fileSystem, bool hasDirectReads, string text) =>
        Assert.Contains(text, new DataDisk(fileSystem, hasDirectReads).Warning!.Text, StringComparison.Ordinal);

    [Fact]
    public void A_plain_disk_is_only_named()
    {
        var disk = new DataDisk("ext4", HasDirectReads: true);

        Assert.Equal("ext4, with direct reads", disk.Description);
        Assert.Null(disk.Warning);
    }

    [Fact]
    public void Examining_a_folder_leaves_it_empty()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("aurigraph-disk-");

        Assert.NotEmpty(DataDisk.Of(folder.FullName).FileSystem);

        Assert.Empty(folder.GetFileSystemInfos());
        folder.Delete();
    }
}
