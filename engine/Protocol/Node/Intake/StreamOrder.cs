using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Intake;

/// <summary>Keeps the transactions of a client's stream from overtaking one that the node has refused for the moment. They could make its
/// ordered nonce too old, or depend on what it does. The stream takes nothing until the client sends it again. Pure.</summary>
/// <param name="ordersNonces">Whether payer and nonce identify a transaction.</param>
public sealed class StreamOrder(bool ordersNonces = true)
{
    private Transfer? _awaited;

    /// <summary>The node has refused the next transaction of the stream, and may take it later.</summary>
    public void OnRefused(ReadOnlySpan<byte> transaction) => _awaited = KeyOf(transaction);

    /// <summary>Returns how many of the next transactions must be refused, because they would overtake another. The one after them may be
    /// submitted.</summary>
    /// <param name="transactions">At least one transaction, one after the other.</param>
    /// <param name="size">The size of a plain transfer in bytes.</param>
    public int CountOvertaking(ReadOnlySpan<byte> transactions, int size)
    {
        if (_awaited is not { } awaited)
            return 0;
        int count = 0;
        foreach (Range next in new TransactionRanges(transactions, size))
        {
            if (KeyOf(transactions[next]) == awaited)
                break;
            count++;
        }
        if (count == 0)
            _awaited = null;
        return count;
    }

    /// <summary>Without ordered nonces, different calls may have the same nonce, and the node draws one for a deployment that has
    /// none.</summary>
    private Transfer KeyOf(ReadOnlySpan<byte> transaction)
    {
        var head = Transfer.Read(transaction);
        if (ordersNonces)
            return head with { To = 0, Amount = 0 };
        return ContractDeployment.IsMarked(transaction) ? head with { Nonce = 0 } : head;
    }
}
