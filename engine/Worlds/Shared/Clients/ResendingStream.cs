using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>The transfers that clients have made for one node, when they send each again until it is final or rejected.
/// <para>Ordered nonces let the ledger skip a copy, but also a transfer that a later one of its payer has overtaken. So all open transfers
/// are at one node, in their order. After that node is lost, they are held, and new ones wait behind them. Held transfers leave in
/// rounds, and a round waits for the answers to the one before.</para></summary>
/// <param name="home">The node whose payers the transfers have.</param>
/// <param name="time">Provides time.</param>
/// <param name="network">The nodes.</param>
/// <param name="choose">Returns the node that takes the transfers of <paramref name="home"/> now; none if there is none.</param>
/// <param name="limits">How much is held, and how long.</param>
internal sealed class ResendingStream(
    NodeId home, IClientClock time, IClientNetwork network, Func<NodeId, NodeId> choose, ResendLimits limits)
{
    // Oldest first. All that are sent are older than all that are held.
    private readonly Queue<SentTransfers> _sent = new();
    private readonly LinkedList<(TransactionGroup Group, bool IsCopy)> _held = new();
    private NodeId _sentTo;
    private long _unanswered;
    private bool _hasSentCopies;
    private bool _isRoundDue;

    /// <summary>The number of transfers that wait to be sent.</summary>
    public long Held { get; private set; }

    /// <summary>Makes new transfers, and sends or holds them. Those that find no room are rejected as unreachable.</summary>
    public void Submit(TransactionGroup group)
    {
        bool mayFollow = _held.Count == 0 && (_sent.Count == 0 || (_sentTo == home && !_hasSentCopies));
        if (mayFollow && network.IsConnected(home))
            Send(home, network.Make(home, group), isCopy: false);
        else
            Hold(group);
    }

    /// <summary>Like <see cref="Submit"/>, for a time when no node takes transfers.</summary>
    public void Hold(TransactionGroup group)
    {
        if (Held + group.Count > limits.HeldMax)
        {
            network.Refuse(home, group);
        }
        else
        {
            _held.AddLast((network.Make(home, group), false));
            Held += group.Count;
            PlanRound(limits.Pause);
        }
    }

    /// <summary>Takes the answer for some transfers. A rejected copy is sent again, because the first may be committed.</summary>
    /// <param name="sent">Their group.</param>
    /// <param name="first">The place of the first in it.</param>
    /// <param name="count">Their number.</param>
    /// <param name="rejected">Why they were rejected; null if they are final.</param>
    /// <returns>Whether the answer settles them.</returns>
    public bool OnAnswer(SentTransfers sent, int first, int count, RejectionReason? rejected)
    {
        if (sent.IsOver)
            return false;
        if (rejected == RejectionReason.Unreachable)
        {
            HoldOpen(limits.Pause);
            return false;
        }
        bool settles = rejected is null or RejectionReason.Invalid || !sent.IsCopy;
        if (settles)
            sent.Settle(first, count);
        _unanswered -= count;
        while (_sent.TryPeek(out SentTransfers? oldest) && oldest.Open == 0)
            _sent.Dequeue();
        if (_unanswered == 0)
            HoldOpen(_sent.Count > 0 ? limits.Pause : network.Latency * 2L);
        return settles;
    }

    /// <summary>No more answers will come from a node.</summary>
    public void OnLost(NodeId node)
    {
        if (node == _sentTo)
            HoldOpen(limits.Pause);
    }

    /// <summary>The run ends. Transfers that were never sent count as rejected; the first of each copy has been counted.</summary>
    public void GiveUp()
    {
        foreach ((TransactionGroup group, _) in _held.Where(held => !held.IsCopy).ToArray())
            network.Refuse(home, group);
        _held.Clear();
        Held = 0;
    }

    private void Send(NodeId node, TransactionGroup group, bool isCopy)
    {
        var sent = new SentTransfers(this, group, isCopy);
        _sent.Enqueue(sent);
        (_sentTo, _hasSentCopies) = (node, _hasSentCopies || isCopy);
        _unanswered += group.Count;
        if (isCopy)
            network.NoteCopies(node, group);
        network.Send(node, new TransactionGroup(group.Scheduled.ToArray(), group.Content, sent) { Shapes = group.Shapes });
    }

    private void HoldOpen(Duration pause)
    {
        foreach (TransactionGroup open in _sent.SelectMany(sent => sent.OpenRuns()).Reverse())
        {
            _held.AddFirst((open, true));
            Held += open.Count;
        }
        while (_sent.TryDequeue(out SentTransfers? sent))
            sent.IsOver = true;
        (_unanswered, _hasSentCopies) = (0, false);
        PlanRound(pause);
    }

    private void PlanRound(Duration pause)
    {
        if (_isRoundDue || _held.Count == 0 || _sent.Count > 0)
            return;
        _isRoundDue = true;
        time.After(pause, SendRound);
    }

    /// <summary>A node may reject a copy and admit what follows. So a round ends before a transfer whose payer has a copy in it.</summary>
    private void SendRound()
    {
        _isRoundDue = false;
        NodeId node = choose(home);
        HashSet<long> payersOfCopies = [];
        for (int count = 0; count < ResendLimits.RoundMax && _held.First?.Value is var (group, isCopy);)
        {
            long[] payers = PayersOf(group);
            // A submission that fails at once has put everything back, and has planned the next round.
            if (_isRoundDue || node.IsNone || !network.IsConnected(node) || payersOfCopies.Overlaps(payers))
                break;
            _held.RemoveFirst();
            (Held, count) = (Held - group.Count, count + group.Count);
            payersOfCopies.UnionWith(isCopy ? payers : []);
            Send(node, group, isCopy);
        }
        PlanRound(limits.Pause);
    }

    private static long[] PayersOf(TransactionGroup group) => [.. group.Transactions().Select(bytes => Transfer.Read(bytes.Span).From)];
}
