using Aurigraph.Measurement;

namespace Aurigraph.Reports.Text;

/// <summary>The memory accounts in drawing order: first the fixed ones, which are taken before the first transaction, then those that
/// depend on the load.</summary>
internal static class MemoryAccounts
{
    /// <summary>Names for readers, in drawing order.</summary>
    public static readonly string[] Names = ["runtime", "state cache", "write buffers", "mempool", "bodies", "log", "network"];

    /// <summary>Their classes in the style sheet: fixed accounts are blue, the others orange.</summary>
    public static readonly string[] Fills = ["f1", "f2", "f3", "f6", "f4", "f5", "f7"];

    /// <summary>Number of fixed accounts, which come first.</summary>
    public const int Fixed = 3;

    /// <summary>Bytes by account, in the order of <see cref="Names"/>.</summary>
    public static long[] Values(MemoryByAccount memory) =>
        [memory.Runtime, memory.StateCache, memory.WriteBuffer, memory.Mempool, memory.Bodies, memory.Log, memory.Network];
}
