using System.Runtime.InteropServices;
using Aurigraph.Live.Memory;

namespace Aurigraph.Live.Nodes;

/// <summary>What a node can run out of, as the system counts it. Values that the system does not tell are null.</summary>
public sealed partial record NodeResources
{
    private const int OpenFilesResource = 7;
    private const int TooManyOpenFiles = 24;

    /// <summary>Descriptors that the process has open: files, sockets and others. Linux only.</summary>
    public long? OpenDescriptors { get; init; }

    /// <summary>How many descriptors the process may have open. Linux only.</summary>
    public long? DescriptorLimit { get; init; }

    /// <summary>Bytes that the node may still write to the file system of its data folder.</summary>
    public long? FreeDiskBytes { get; init; }

    /// <summary>The size of that file system, in bytes.</summary>
    public long? DiskBytes { get; init; }

    /// <summary>Why <see cref="FreeDiskBytes"/> is not known; null if it is.</summary>
    public string? DiskError { get; init; }

    /// <summary>See <see cref="ProcessMemory.Counted"/>; null while no descriptor is left to read it with.</summary>
    public long? ContainerMemoryBytes { get; init; }

    /// <summary>Asks the system. The time it takes grows with the number of open descriptors.</summary>
    /// <param name="dataFolder">The data folder of the node.</param>
    internal static NodeResources Read(string dataFolder)
    {
        NodeResources process = OfProcess();
        try
        {
            var disk = new DriveInfo(Path.GetFullPath(dataFolder));
            return process with { FreeDiskBytes = disk.AvailableFreeSpace, DiskBytes = disk.TotalSize };
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return process with { DiskError = problem.Message };
        }
    }

    /// <inheritdoc cref="DescriptorLimit"/>
    internal static unsafe long? LimitOfDescriptors()
    {
        nuint* limits = stackalloc nuint[2];
        return OperatingSystem.IsLinux() && GetLimit(OpenFilesResource, limits) == 0 && limits[0] != nuint.MaxValue
            ? (long)limits[0] : null;
    }

    private static NodeResources OfProcess()
    {
        if (!OperatingSystem.IsLinux())
            return new NodeResources { ContainerMemoryBytes = ProcessMemory.Counted };
        long? limit = LimitOfDescriptors();
        try
        {
            return new NodeResources
            {
                // One of them is the descriptor of this listing.
                OpenDescriptors = Directory.EnumerateFileSystemEntries("/proc/self/fd").Count() - 1,
                DescriptorLimit = limit,
                ContainerMemoryBytes = ProcessMemory.Counted,
            };
        }
        catch (IOException problem) when (problem.HResult == TooManyOpenFiles)
        {
            return new NodeResources { OpenDescriptors = limit, DescriptorLimit = limit };
        }
    }

    /// <summary>Writes the soft and the hard limit. Unlike reading them from a file, this needs no descriptor.</summary>
    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static unsafe partial int GetLimit(int resource, nuint* limits);
}
