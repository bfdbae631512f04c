using Aurigraph.Storage.States;

namespace Aurigraph.Storage.Tests.Disks;

public sealed class HindranceTests
{
    [Theory]
    [InlineData("IO error: No space left on device: While appending to file: state/000012.sst: No space left on device", "Free space")]
    [InlineData("IO error: While open a file for random read: state/000009.sst: Too many open files", "ulimit -n")]
    [InlineData("Corruption: IO error: While open a file for random read: state/000009.sst: Permission denied", "chown -R")]
    [InlineData("IO error: state-leveldb/000005.ldb: Disk quota exceeded", "Free space")]
    [InlineData("IO error: state-leveldb/LOCK: Read-only file system", "Mount the disk for writing")]
    public void A_refusal_of_the_system_is_no_damage_and_has_its_own_remedy(string message, string remedy)
    {
        StoreFailedException failure = Assert.IsType<StoreFailedException>(DatabaseFailure.Of("state", "open", message));

        Assert.Contains(remedy, failure.Remedy);
        Assert.DoesNotMatch("delete|aside|lost", failure.Message);
    }

    [Theory]
    [InlineData("Corruption: block checksum mismatch")]
    [InlineData("IO error: No such file or directory: While open a file for random read: state/000009.sst: No such file or directory")]
    [InlineData("IO error: state-leveldb/000005.ldb: Invalid argument")]
    public void Missing_short_and_corrupt_tables_are_damage(string message) =>
        Assert.IsType<CorruptStoreException>(DatabaseFailure.Of("state", "open", message));

    [Fact]
    public void The_exceptions_of_files_get_the_same_remedies()
    {
        Assert.Contains("chown -R", new StoreFailedException("log", "stopped", new UnauthorizedAccessException()).Remedy);
        Assert.Contains("ulimit -n", new StoreFailedException("log", "stopped", new IOException("", 24)).Remedy);
        Assert.StartsWith("Check the disk", new StoreFailedException("log", "stopped", new IOException("", 5)).Remedy);
    }
}
