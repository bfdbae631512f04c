namespace Aurigraph.Live.Runs;

/// <summary>Settings of the .NET runtime for nodes that share few cores. The runtime reads them before any code runs, so they must be
/// environment variables of the process.</summary>
public static class NodeEnvironment
{
    /// <summary>The environment variables.</summary>
    public static IReadOnlyDictionary<string, string> Variables { get; } = new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        // Start fast: compile quickly at first, and again with optimizations where code is hot.
        ["DOTNET_TieredCompilation"] = "1",
        ["DOTNET_TieredPGO"] = "0",
        // Do not map pages of compiled code twice: compiling takes a tenth less time, and profilers can resolve names.
        ["DOTNET_EnableWriteXorExecute"] = "0",
        // Only compile methods a second time after 1,000 calls (0x3E8): otherwise seven processes on two cores compile for half a minute.
        ["DOTNET_TC_CallCountThreshold"] = "3E8",
        // Count calls only after 100 ms (0x64) without new methods, which is .NET's default but not that of this program.
        ["DOTNET_TC_CallCountingDelayMs"] = "64",
        // Idle threads sleep at once instead of spinning: other processes need the cores.
        ["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0",
        // 8 MiB of new objects between collections, so that the same memory is used again.
        ["DOTNET_GCgen0size"] = "800000",
        // Keep memory that a collection has emptied: getting it from the system again costs a fault for each page.
        ["DOTNET_GCRetainVM"] = "1",
        ["DOTNET_gcConcurrent"] = "0",
    };
}
