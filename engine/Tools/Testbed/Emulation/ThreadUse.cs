using Aurigraph.Units;

namespace Aurigraph.Testbed.Emulation;

/// <summary>What a thread of a node used in the measurement window.</summary>
/// <param name="Container">The container of its process.</param>
/// <param name="Name">Its name, as the system shows it.</param>
/// <param name="Share">Its CPU time as a share of one slowed core. It exceeds 1 if the thread's quota was not enforced.</param>
internal sealed record ThreadUse(string Container, string Name, double Share)
{
    private const int KindsShown = 6;

    /// <summary>Whether it flushes or merges for RocksDB.</summary>
    public bool Merges => Name.StartsWith("rocksdb:", StringComparison.Ordinal);

    /// <summary>A sentence that names the busiest thread of each kind. Threads of one kind differ only in a number.</summary>
    /// <param name="threads">At least one thread, the busiest first.</param>
    public static string Summary(IEnumerable<ThreadUse> threads) => "The busiest threads used these shares of one slowed core: "
        + string.Join(", ", threads.DistinctBy(thread => thread.Name.TrimEnd([.. " 0123456789"]), StringComparer.Ordinal).Take(KindsShown)
            .Select(thread => $"`{thread.Name}` of {thread.Container} {NumberFormat.Percent(thread.Share)}")) + ".";
}
