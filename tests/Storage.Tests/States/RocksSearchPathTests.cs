using Aurigraph.Storage.States;
using Aurigraph.Storage.Tests.Given;

namespace Aurigraph.Storage.Tests.States;

public sealed class RocksSearchPathTests
{
    [Theory]
    [InlineData("", "librocksdb.so")]
    [InlineData("native/amd64", "librocksdb-jemalloc.so")]
    [InlineData("runtimes/osx-arm64/native", "librocksdb-10.dylib")]
    public void A_library_in_the_current_folder_is_refused_by_name(string place, string name)
    {
        using var current = new TemporaryFolder();
        string library = Path.Combine(Directory.CreateDirectory(Path.Combine(current.Path, place)).FullName, name);
        RocksSearchPath.RequireNoLibraryIn(current.Path);

        File.WriteAllBytes(library, []);

        Assert.Equal(library, Assert.Throws<StorageException>(() => RocksSearchPath.RequireNoLibraryIn(current.Path)).Location);
    }
}
