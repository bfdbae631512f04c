using Aurigraph.Node.Operations;

namespace Aurigraph.Node.Ledger;

/// <summary>The log entry after which a ledger follows version 3, whose state hash covers the content of batches. It is an operation on
/// the key-value store, so logs, streams, checkpoints and snapshots carry it as they are, and a second one changes nothing. A leader may
/// propose it only when all nodes know it: an earlier release would take it for an ordinary operation.</summary>
public static class LedgerSwitch
{
    /// <summary>The operation. No client has a negative number.</summary>
    public static StoreOperation Operation { get; } = new(Client: -1, Number: 3, StoreOperationKind.Write, "ledger-version", "3");

    /// <summary>Whether a store has applied the operation.</summary>
    internal static bool IsIn(StoreState store) => store.Clients.ContainsKey(Operation.Client);
}
