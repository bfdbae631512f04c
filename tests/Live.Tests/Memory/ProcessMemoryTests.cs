using Aurigraph.Live.Memory;

namespace Aurigraph.Live.Tests.Memory;

public sealed class ProcessMemoryTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("groups-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData(300L, "0::/a/b", "a/b/memory.max=max", "a/memory.max=300")]
    [InlineData(200L, "0::/", "memory.max=200")]
    [InlineData(null, "0::/a", "a/memory.max=max")]
    [InlineData(100L, "4:memory:/a", "memory/a/memory.limit_in_bytes=100", "memory/memory.limit_in_bytes=9223372036854771712")]
    [InlineData(400L, "4:memory:/docker/not-mounted", "memory/memory.limit_in_bytes=400")]
    [InlineData(null, "4:memory:/", "memory/memory.limit_in_bytes=9223372036854771712")]
    public void The_limit_is_the_lowest_of_the_group_and_its_parents(long? expected, string membership, params string[] files)
    {
        Write(files);

        Assert.Equal(expected, ProcessMemory.LimitIn(_root, ["1:cpu:/other", membership])?.Bytes);
    }

    [Theory]
    [InlineData(250L, "0::/a/b", "a/b/memory.max=max", "a/b/memory.current=7", "a/memory.max=300", "a/memory.current=290",
        "a/memory.stat=active_file 5\ninactive_file 40")]
    [InlineData(60L, "4:memory:/", "memory/memory.limit_in_bytes=100", "memory/memory.usage_in_bytes=90",
        "memory/memory.stat=inactive_file 1\ntotal_inactive_file 30")]
    [InlineData(90L, "0::/", "memory.max=100", "memory.current=90")]
    [InlineData(null, "0::/", "memory.max=max", "memory.current=90")]
    public void The_lowest_limit_counts_its_group_without_inactive_files(long? expected, string membership, params string[] files)
    {
        Write(files);

        Assert.Equal(expected, ProcessMemory.CountedIn(_root, [membership]));
    }

    private void Write(string[] files)
    {
        foreach (string[] file in files.Select(f => f.Split('=')))
        {
            string path = Path.Combine(_root, file[0]);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, file[1] + "\n");
        }
    }
}
