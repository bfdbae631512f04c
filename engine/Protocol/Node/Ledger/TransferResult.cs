namespace Aurigraph.Node.Ledger;

/// <summary>What the ledger did with a final transaction. The default value says nothing.</summary>
/// <param name="Outcome">Whether it was executed, or why not.</param>
/// <param name="Earlier">For one that was skipped: what came before it.</param>
public readonly record struct TransferResult(TransferOutcome Outcome, EarlierTransfer Earlier = EarlierTransfer.Unknown)
{
    /// <summary>The result code that the application gave an applied or declined call, or the earlier copy of a skipped one; 0 for
    /// none.</summary>
    public ushort Code { get; init; }

    /// <summary>Whether the ledger left it out because of an earlier transaction.</summary>
    public bool IsSkipped => Outcome is TransferOutcome.Repeated or TransferOutcome.NonceUsed or TransferOutcome.NonceTooOld;
}

/// <summary>Whether a final transaction was executed, or why not. The numbers are those of transactions.proto.</summary>
public enum TransferOutcome : byte
{
    /// <summary>This node did not execute its batch.</summary>
    Unknown = 0,

    /// <summary>The money has moved.</summary>
    Applied = 1,

    /// <summary>The payer had too little, or the payee's balance would overflow.</summary>
    Uncovered = 2,

    /// <summary>An account does not exist, or the amount is negative.</summary>
    Invalid = 3,

    /// <summary>It deploys a contract.</summary>
    NoTransfer = 4,

    /// <summary>The ledger remembered an equal transfer.</summary>
    Repeated = 5,

    /// <summary>An earlier transfer of the payer had its nonce.</summary>
    NonceUsed = 6,

    /// <summary>Its nonce is below the payer's window.</summary>
    NonceTooOld = 7,
}

/// <summary>The executed transaction with the payer and nonce of a skipped one. The numbers are those of transactions.proto.</summary>
public enum EarlierTransfer : byte
{
    /// <summary>This node remembers none.</summary>
    Unknown = 0,

    /// <summary>It was the same transfer, and the money has moved.</summary>
    Applied = 1,

    /// <summary>It was the same transfer, and was not covered.</summary>
    Uncovered = 2,

    /// <summary>It had another payee or amount.</summary>
    Other = 3,

    /// <summary>It was the same call, and was invalid.</summary>
    Invalid = 4,

    /// <summary>It was the same deployment.</summary>
    NoTransfer = 5,
}
