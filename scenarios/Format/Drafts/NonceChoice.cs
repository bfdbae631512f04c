using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Gives a new network ordered nonces wherever it can run with them: only they let a client send a transfer again, and a
/// network cannot change the key later.</summary>
/// <param name="accounts">The number of accounts.</param>
internal sealed class NonceChoice(long accounts)
{
    /// <summary>What a process needs beside its accounts, in the smallest containers.</summary>
    private const long OtherBytes = 130_000_000;

    private const long Gigabyte = 1_000_000_000;

    /// <summary>The memory of a container in which the accounts leave room for a load: 2 GB, and their whole gigabytes twice.</summary>
    public ByteCount AmpleMemory => new((2 + (2 * (accounts > StorageBuilder.OrderedAccountsMax ? 0 : Bytes / Gigabyte))) * Gigabyte);

    /// <summary>The keys of <c>storage</c>. Many accounts take long to write, so their checkpoints are further apart.</summary>
    public string Keys => $"nonces: ordered, state: memory, checkpointInterval: {(accounts > 10_000_000 ? 30 : 5)}s";

    private long Bytes => WholeCheckpoint.MemoryOf(accounts, NonceRule.Ordered).Bytes;

    /// <summary>Says why containers cannot have ordered nonces, and what follows; null if they can.</summary>
    public string? Obstacle(IReadOnlyList<ContainerDraft> containers)
    {
        const string Warning = "Nonces are not ordered, so a client that sends a transfer again can pay twice. ";
        if (accounts > StorageBuilder.OrderedAccountsMax)
            return Warning + "Ordered nonces allow at most 700M accounts.";
        if (accounts < containers.Sum(c => c.Count))
            return Warning + "Ordered nonces need at least one account for each node.";
        // A validator sets aside an eighth of its memory for the log between checkpoints.
        var needed = new ByteCount((Bytes + OtherBytes) * 8 / 7);
        return containers.All(c => c.Role == NodeRole.Slim || c.Memory >= needed) ? null
            : Warning + $"Ordered nonces need at least {ProcessBudget.Text(needed)} for each validator and business node.";
    }
}
