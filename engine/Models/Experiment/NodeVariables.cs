namespace Aurigraph.Experiment;

/// <summary>The runtime settings of every process that runs nodes: in a live run, started with <c>node</c>, or in a rollout. The runtime
/// and the C library read them before any code runs, so they are environment variables. Numbers for .NET are hexadecimal.</summary>
public static class NodeVariables
{
    /// <summary>The largest young generation of any process, in bytes.</summary>
    public const long YoungBytesMax = 64 << 20;

    private const string YoungName = "DOTNET_GCgen0size";
    private const string YoungLimitName = "DOTNET_GCGen0MaxBudget";
    private const long YoungBytesPerCore = 4 << 20;
    private const int YoungGenerationsPerLimit = 128;
    private const int GrownGenerationsPerLimit = 16;

    /// <summary>Names and values for a small or unknown container, in a fixed order.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> All { get; } =
    [
        // Start from precompiled code, and compile again with all optimizations only what is hot.
        new("DOTNET_TieredCompilation", "1"),
        new("DOTNET_TieredPGO", "0"),
        // Hot means 1,000 calls: with the default of 30, seven processes on two cores compile for half a minute.
        new("DOTNET_TC_CallCountThreshold", "3E8"),
        // Count calls at once. A delay starts again with each new method and holds up the compiler, so a node that starts under load
        // would run at a third of its speed for twenty seconds.
        new("DOTNET_TC_CallCountingDelayMs", "0"),
        // Do not map pages of compiled code twice: compiling takes a tenth less time, and profilers can resolve names.
        new("DOTNET_EnableWriteXorExecute", "0"),
        // No threads for debuggers, and none of their files left behind after a kill.
        new("DOTNET_EnableDiagnostics", "0"),
        // Idle threads sleep at once instead of spinning: other processes need the cores.
        new("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0"),
        // The heaps of the server garbage collector do not fit into small containers.
        new("DOTNET_gcServer", "0"),
        new("DOTNET_gcConcurrent", "0"),
        // 8 MiB of new objects between collections, so that the same memory is used again.
        new(YoungName, Hexadecimal(NodeCosts.CollectionBytes)),
        // That is only the least size. Without this limit, it grows with the bodies that survive, up to 200 MiB.
        new(YoungLimitName, Hexadecimal(NodeCosts.CollectionBytes)),
        // Keep memory that a collection has emptied: getting it from the system again costs a fault for each page.
        new("DOTNET_GCRetainVM", "1"),
        // 256 GiB of addresses for the heap, as without a memory limit. Under a limit the runtime reserves only a small multiple of it,
        // which partly used regions can fill, and it crashes at the end of that range (dotnet/runtime, issue 129681).
        new("DOTNET_GCRegionRange", "4000000000"),
        // By default glibc has up to eight arenas per core, and each keeps what was freed in it. Large blocks go back to the system.
        new("MALLOC_ARENA_MAX", "2"),
        new("MALLOC_MMAP_THRESHOLD_", "131072"),
    ];

    /// <summary>The same for a process of a container.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(Container container) =>
        WithYoung(Hexadecimal(YoungBytes(container)), Hexadecimal(GrownYoungBytes(container)));

    /// <summary>The variables that an environment lacks. If it sizes the young generation, the limit follows that size.</summary>
    /// <param name="valueOf">Reads a variable of the environment; null if it is not set.</param>
    /// <param name="container">The container of the process; null if that is not known.</param>
    public static IEnumerable<KeyValuePair<string, string>> MissingFrom(Func<string, string?> valueOf, Container? container)
    {
        IEnumerable<KeyValuePair<string, string>> usual = container is null ? All : Of(container);
        IEnumerable<KeyValuePair<string, string>> wanted = valueOf(YoungName) is { } size ? WithYoung(size, size) : usual;
        return wanted.Where(variable => valueOf(variable.Key) is null);
    }

    /// <summary>Bytes of new objects between two collections, from 8 to 64 MiB. Each collection stops all cores, so many of them need
    /// fewer collections.</summary>
    public static long YoungBytes(Container container)
    {
        long wanted = container.WholeCores * YoungBytesPerCore;
        long affordable = container.Memory.Bytes / YoungGenerationsPerLimit;
        return Math.Clamp(Math.Min(wanted, affordable) / container.Processes, NodeCosts.CollectionBytes, YoungBytesMax);
    }

    /// <summary>How far the young generation may grow while many bodies survive it. In a smaller one, they would move to the old
    /// generation, whose growth costs a page fault for every 4 KB.</summary>
    internal static long GrownYoungBytes(Container container) =>
        Math.Clamp(container.Memory.Bytes / GrownGenerationsPerLimit / container.Processes, YoungBytes(container), YoungBytesMax);

    private static IEnumerable<KeyValuePair<string, string>> WithYoung(string size, string limit) =>
        All.Select(variable => variable.Key switch
        {
            YoungName => new(YoungName, size),
            YoungLimitName => new(YoungLimitName, limit),
            _ => variable,
        });

    private static string Hexadecimal(long number) => FormattableString.Invariant($"{number:X}");
}
