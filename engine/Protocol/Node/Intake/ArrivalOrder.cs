using System.Collections.Concurrent;
using Aurigraph.Node.Batches;

namespace Aurigraph.Node.Intake;

/// <summary>Keeps the transactions of one node in the order of their arrival. Those that arrive alone wait for each other, and no group
/// overtakes them. Thread-safe.</summary>
/// <typeparam name="TSingle">A transaction that has arrived alone.</typeparam>
/// <param name="gather">Makes a group of such transactions. Never called twice at the same time.</param>
/// <param name="submit">Gives a group to the node.</param>
/// <param name="groupMax">The most transactions that are gathered into one group; positive.</param>
public sealed class ArrivalOrder<TSingle>(Func<TSingle[], TransactionGroup> gather, Action<TransactionGroup> submit, int groupMax)
    where TSingle : class
{
    // Each has its room in the node, which bounds the queue.
    private readonly ConcurrentQueue<TSingle> _waiting = new();

    // Held from taking transactions out of the queue until the node has them.
    private readonly Lock _passing = new();

    /// <summary>Whether no transaction waits.</summary>
    public bool IsEmpty => _waiting.IsEmpty;

    /// <summary>Lets a transaction wait. The caller must see to it that <see cref="PassOn"/> follows.</summary>
    public void Add(TSingle arrived) => _waiting.Enqueue(arrived);

    /// <summary>Gives the node a group, after the transactions that wait. Their clients have had an answer, and may have sent this group
    /// because of it.</summary>
    public void Submit(TransactionGroup group)
    {
        lock (_passing)
        {
            // Those that arrive meanwhile may wait.
            for (int left = _waiting.Count; left > 0; left -= groupMax)
                PassOn();
        }
        submit(group);
    }

    /// <summary>Gives the node those that have waited longest, and returns their number.</summary>
    public int PassOn()
    {
        lock (_passing)
        {
            List<TSingle> members = [];
            while (members.Count < groupMax && _waiting.TryDequeue(out TSingle? next))
                members.Add(next);
            if (members.Count > 0)
                submit(gather([.. members]));
            return members.Count;
        }
    }
}
