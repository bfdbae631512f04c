using System.Text.Json.Nodes;
using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Endpoints.Health;

/// <summary>Health checks that warn before a node runs out of descriptors or disk space. They are no part of readiness: nodes fill their
/// disks at the same pace, so a gateway would drop all of them at once while they can still serve.</summary>
internal static class ResourceChecks
{
    /// <summary>Room for a new segment of the log and of the archive, of 64 MiB each, and as much again for the state store.</summary>
    private const long FreeDiskBytesMin = 256L << 20;

    private const long FreeDescriptorsMin = 32;
    private const long FreeDescriptorsPercentMin = 5;

    public static HealthCheck Descriptors(NodeResources resources)
    {
        if (resources is not { OpenDescriptors: { } open, DescriptorLimit: { } limit })
            return new HealthCheck("descriptors", true, []);
        bool isUp = limit - open >= Math.Max(FreeDescriptorsMin, limit * FreeDescriptorsPercentMin / 100);
        var data = new JsonObject { ["open"] = open, ["limit"] = limit };
        if (!isUp)
            data["reason"] = $"{open} of {limit} descriptors are open; raise the limit of open files (ulimit -n) and restart the node";
        return new HealthCheck("descriptors", isUp, data);
    }

    public static HealthCheck Disk(NodeResources resources)
    {
        if (resources.FreeDiskBytes is not { } free)
            return new HealthCheck("disk", false,
                new JsonObject { ["reason"] = $"cannot read the free space of the data folder; check its disk: {resources.DiskError}" });
        bool isUp = free >= FreeDiskBytesMin;
        var data = new JsonObject { ["freeBytes"] = free, ["requiredBytes"] = FreeDiskBytesMin };
        if (!isUp)
            data["reason"] = $"the disk of the data folder has {free >> 20} MiB free; make room, or the node stops when it is full";
        return new HealthCheck("disk", isUp, data);
    }
}
