using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>The attempts that each node has not answered in full, oldest first. The queues of the nodes bound them.</summary>
internal sealed class OpenAttempts
{
    private readonly NodeMap<LinkedList<ClientAttempt>> _byNode = new();

    /// <summary>An attempt goes to a node.</summary>
    public void Add(NodeId node, ClientAttempt attempt) => attempt.Place = (_byNode.At(node) ??= new()).AddLast(attempt);

    /// <summary>The attempts at a node whose clients still wait.</summary>
    public IEnumerable<ClientAttempt> AwaitedAt(NodeId node) => _byNode[node]?.Where(attempt => !attempt.IsOver) ?? [];

    /// <summary>Takes out transactions that a node has answered or lost. A node tells only how many it has lost, so the oldest stand for
    /// them. If one of those is answered after all, the next oldest stands for it, and no client is lost or counted twice.</summary>
    /// <param name="node">The node.</param>
    /// <param name="known">Their attempt; null if it is not known.</param>
    /// <param name="count">Their number.</param>
    /// <param name="settled">Gets each attempt whose clients still waited, with its part of that number.</param>
    public void Settle(NodeId node, ClientAttempt? known, long count, Action<ClientAttempt, int> settled)
    {
        while (count > 0 && (known is { Open: > 0 } ? known : _byNode[node]?.First?.Value) is { } attempt)
        {
            int taken = (int)Math.Min(count, attempt.Open);
            (count, attempt.Open) = (count - taken, attempt.Open - taken);
            if (attempt.Open == 0)
                attempt.Place?.List?.Remove(attempt.Place);
            if (!attempt.IsOver)
                settled(attempt, taken);
        }
    }
}
