namespace Aurigraph.Node.Ledger;

/// <summary>The accounts of a network with materialised transactions.</summary>
/// <param name="Count">Number of accounts; at least 1.</param>
/// <param name="InitialBalance">Initial balance of each account; not negative.</param>
public sealed record AccountSettings(long Count, long InitialBalance)
{
    /// <summary>Whether each account has a <see cref="NonceWindow"/>. Must be the same on all nodes, from the first entry on.</summary>
    public bool HasNonces { get; init; }

    /// <summary>Whether the application keeps the sum of all balances, so that a wrong sum shows damage or a bug.</summary>
    public bool KeepsTotal { get; init; } = true;

    /// <summary>What the application's set-up has added to the sum of all balances; may be negative. Null if that is not known: only the
    /// state store that the set-up has written to can tell.</summary>
    public Int128? SetUpGain { get; init; } = 0;

    /// <summary>What all balances must add up to; null if they need not keep their total, or if it is not known.</summary>
    public Int128? ExpectedTotal => KeepsTotal ? ((Int128)InitialBalance * Count) + SetUpGain : null;

    /// <summary>How many numbers of eight bytes an account has: its balance, and with nonces the highest one and the marks of its window.
    /// </summary>
    public int Width => HasNonces ? 3 : 1;

    /// <summary>How many numbers all accounts have. A node that holds them in memory has all balances first, and then the windows. A node
    /// that looks them up has the numbers of each account together. Snapshots have the order of their nodes.</summary>
    public long Words => Width * Count;

    /// <summary>Whether stored accounts are these, whatever either side knows about their total.</summary>
    public bool Matches(AccountSettings stored) => this == stored with { KeepsTotal = KeepsTotal, SetUpGain = SetUpGain };
}
