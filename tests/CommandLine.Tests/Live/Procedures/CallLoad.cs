namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>What the clients of a <see cref="NetworkWithCalls"/> send, besides contracts that are larger than a transfer.</summary>
public enum CallLoad
{
    /// <summary>Signed transfers. The balances are stored in pages.</summary>
    Contracts,

    /// <summary>Transfers and calls of a mix. Nonces are ordered, and checkpoints are whole.</summary>
    Mix,

    /// <summary>Signed deposits of SmallBank, which change the total of all balances. The balances are read from disk.</summary>
    Application,
}
