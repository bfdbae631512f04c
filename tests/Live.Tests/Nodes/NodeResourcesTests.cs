using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Tests.Nodes;

public sealed class NodeResourcesTests
{
    [Fact]
    public void The_system_tells_free_space_memory_and_on_Linux_the_descriptors()
    {
        var resources = NodeResources.Read(Path.GetTempPath());

        Assert.True(resources is { FreeDiskBytes: > 0, ContainerMemoryBytes: > 0, DiskError: null }, resources.ToString());
        Assert.True(resources.DiskBytes >= resources.FreeDiskBytes, resources.ToString());
        Assert.Equal(OperatingSystem.IsLinux(), resources.OpenDescriptors >= 3 && resources.DescriptorLimit > resources.OpenDescriptors);
    }
}
