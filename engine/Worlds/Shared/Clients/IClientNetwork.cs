using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>The admitting nodes as clients see them. Each world implements it, and reports the answers to
/// <see cref="TransactionLoad"/>.</summary>
public interface IClientNetwork
{
    /// <summary>The latency that the clients must add in each direction; zero where the connections have it.</summary>
    Duration Latency { get; }

    /// <summary>The time that an open load needs to get a submission on its way, beside <see cref="Latency"/>.</summary>
    Duration SendingTime { get; }

    /// <summary>Whether an open load pauses after each submission, as the load driver does.</summary>
    bool Pauses { get; }

    /// <summary>The length of that pause, which also follows each group of queries. It is longer on slowed hardware, so that the groups
    /// have the size that they have at full speed.</summary>
    Duration Pause => Granularity.SubmissionPause;

    /// <summary>Whether <see cref="IsReady"/> may be asked.</summary>
    bool ChecksReadiness { get; }

    /// <summary>The leader; none if no leader is known.</summary>
    NodeId Leader { get; }

    /// <summary>Whether these clients load a node. On a cluster, each host loads its own.</summary>
    bool Serves(NodeId node);

    /// <summary>Whether a submission would reach a node now.</summary>
    bool IsConnected(NodeId node);

    /// <summary>The result of a check of readiness; null if the node is down, and <see cref="DownFor"/> stands for the checks.</summary>
    bool? IsReady(NodeId node);

    /// <summary>Whether a node accepts the connection of a check but does not answer, as a frozen process does.</summary>
    bool IsSilent(NodeId node) => false;

    /// <summary>How long a node has been down; null if it is up, or if only checks can tell. If its machine refuses connections, nobody
    /// has to wait for a timeout, and the time is as long as possible.</summary>
    Duration? DownFor(NodeId node);

    /// <summary>Whether a busy machine is too late to send transactions of an open load. They are then counted as left out.</summary>
    bool LeavesOut(TransactionGroup group);

    /// <summary>Gives transactions their bytes, with the payers and nonces of a node, where transactions have bytes.</summary>
    TransactionGroup Make(NodeId node, TransactionGroup group);

    /// <summary>Submits transactions, and makes their bytes if they have none yet.</summary>
    void Send(NodeId node, TransactionGroup group);

    /// <summary>Notes that the transactions which are sent next were sent before, so that they count as offered only once.</summary>
    void NoteCopies(NodeId node, TransactionGroup group);

    /// <summary>Notes that the transactions which are sent or refused next are retries.</summary>
    void NoteRetry(Retried retry)
    {
    }

    /// <summary>Counts transactions that cannot be sent as submitted to a node, and as rejected because it is unreachable.</summary>
    void Refuse(NodeId node, TransactionGroup group);
}
