using Aurigraph.Node.Ledger;

namespace Aurigraph.Live.Export;

/// <summary>How far a database holds the ledger: the one row of <c>aurigraph_export</c>.</summary>
/// <param name="Rules">The rules of its ledger.</param>
internal sealed record ExportCursor(LedgerRules Rules)
{
    /// <summary>Log index of the last exported entry; 0 if there is none.</summary>
    public long Index { get; init; }

    /// <summary>ID and digest of that entry's batch. The ID holds the time at which its origin started, so no other ledger has
    /// it.</summary>
    public string Entry { get; init; } = "";

    /// <summary>The ledger's chained hash after that entry; null if its archive did not say.</summary>
    public ulong? StateHash { get; init; } = LedgerState.Empty.Hash;

    /// <summary>The <see cref="BalanceHash"/> of all accounts; null after a gap, when balances and outcomes are unknown.</summary>
    public ulong? BalancesHash { get; init; } = 0;

    /// <summary>How many of the last transfers the ledger remembers, at most <see cref="RecentTransfers.Capacity"/>.</summary>
    public int Remembered { get; init; }

    /// <summary>The index at which an operator lets the export go on after a gap; null for none.</summary>
    public long? ResumeAt { get; init; }
}
