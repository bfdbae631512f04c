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
        foreach (string[] file in files.Select(f => f.Split('=')))
        {
            string path = Path.Combine(_root, file[0]);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, file[1] + "\n");
        }

        Assert.Equal(expected, ProcessMemory.LimitIn(_root, ["1:cpu:/other", membership])?.Bytes);
    }
}
