using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>One member of a group that orders a log, as a pure state machine: it takes inputs, and <see cref="Drain"/> returns what to
/// send, write and apply. Nodes know the consensus protocol only through this interface.</summary>
/// <remarks>Contract: the caller passes one input at a time, and passes time with <see cref="Advance"/> before any other input. A
/// <see cref="Driving.CoreDriver"/> carries out the output. Writes become durable in order and are reported in order. Messages may be lost,
/// duplicated or reordered, but not altered.</remarks>
public interface IOrderingCore
{
    /// <summary>The latest term that this member has seen. Terms number the times in which one member orders; they never
    /// decrease.</summary>
    Term Term { get; }

    /// <summary>The member that orders proposals in this term, or <see cref="NodeId.None"/> if it is unknown.</summary>
    NodeId Leader { get; }

    /// <summary>Whether this member orders proposals now.</summary>
    bool IsLeading { get; }

    /// <summary>The members as of <see cref="AppliedIndex"/>.</summary>
    MemberConfiguration Configuration { get; }

    /// <summary>Whether the members can change. If not, <see cref="ProposeChange"/> refuses every change.</summary>
    bool CanChangeMembers { get; }

    /// <summary>The disk generation of this member.</summary>
    long DiskGeneration { get; }

    /// <summary>The highest index that this member acknowledged and its log no longer holds, while others rely on it; 0 if there is
    /// none.</summary>
    LogIndex LostIndex { get; }

    /// <summary>The highest index known to be committed.</summary>
    LogIndex CommitIndex { get; }

    /// <summary>The index of the first entry in the log, or of the next entry if the log is empty. Earlier entries were
    /// compacted.</summary>
    LogIndex FirstIndex { get; }

    /// <summary>The index of the last entry, durable or not.</summary>
    LogIndex LastIndex { get; }

    /// <summary>Up to this index, this member's disk holds the same entries as its memory.</summary>
    LogIndex DurableIndex { get; }

    /// <summary>The highest index that the caller reported as applied.</summary>
    LogIndex AppliedIndex { get; }

    /// <summary>Whether this leader is handing over to another member. Until that ends, it refuses proposals.</summary>
    bool IsHandingOver { get; }

    /// <summary>The entry at an index from <see cref="FirstIndex"/> to <see cref="LastIndex"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The log does not hold the index.</exception>
    LogEntry Entry(LogIndex index);

    /// <summary>The term at an index, from one before <see cref="FirstIndex"/> to <see cref="LastIndex"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The index is outside this range.</exception>
    Term TermAt(LogIndex index);

    /// <summary>Passes the time since the last call, or since the start. Call it before any other input, and no later than the deadline of
    /// the last output.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    void Advance(Duration elapsed);

    /// <summary>Reports how many writes this member has in progress besides those of the core. The core cannot see from its own writes
    /// alone that a disk hangs, if no entry can be proposed before another write is durable.</summary>
    /// <param name="count">The number of writes; not negative.</param>
    void OtherWritesInProgress(int count);

    /// <summary>Handles a message from a peer. Never throws because of its content.</summary>
    /// <param name="message">The message.</param>
    /// <param name="diskGeneration">The sender's disk generation.</param>
    void Step(ProtocolMessage message, long diskGeneration = 0);

    /// <summary>Reports that a snapshot has arrived completely. The core may ignore it, if its log is newer by now.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="term">The sender's term.</param>
    /// <param name="snapshot">The snapshot.</param>
    void SnapshotArrived(NodeId from, Term term, SnapshotMark snapshot);

    /// <summary>Proposes an entry. Accepted means appended to this member's log, not committed. Proposals between two calls of
    /// <see cref="Drain"/> share messages and writes.</summary>
    /// <param name="payload">What the entry orders; null for an empty entry.</param>
    /// <exception cref="ArgumentException">The payload is a configuration change; use <see cref="ProposeChange"/>.</exception>
    ProposeResult Propose(EntryPayload? payload);

    /// <summary>Proposes a configuration change. Accepted means appended to this member's log.</summary>
    ProposeResult ProposeChange(ConfigurationChange change);

    /// <summary>On a leader: starts to hand over to another voter. Does nothing if that is impossible.</summary>
    void HandOver(NodeId to);

    /// <summary>Asks up to which index the state machine must have applied the log before it may answer a read. The answer comes with a
    /// later output. None comes if the leader or a message is lost, so the caller asks again after a time-out.</summary>
    /// <param name="read">The caller's ID for the read, returned with the answer.</param>
    ReadOutcome Read(long read);

    /// <summary>Returns everything that the caller must do after the inputs since the last call. Valid until the next call.</summary>
    CoreOutput Drain();

    /// <summary>Whether <see cref="Drain"/> would return nothing but a deadline. False is always a safe answer.</summary>
    bool IsDrained => false;

    /// <summary>Reports that a write is durable. The caller may now send its <see cref="DurableWrite.MessagesAfter"/>.</summary>
    /// <exception cref="InvariantException">The write is not the next one in order.</exception>
    void Persisted(DurableWrite write);

    /// <summary>Reports that the state machine has applied all entries up to an index. Configuration changes among them take
    /// effect.</summary>
    /// <exception cref="InvariantException">The index is above what was handed out, or below what was already applied.</exception>
    void Applied(LogIndex index);

    /// <summary>Drops the entries up to an index. Members that lack them get a snapshot from now on.</summary>
    /// <exception cref="InvariantException">Some of the entries are not applied or not durable on this member.</exception>
    void Compact(LogIndex upTo);

    /// <summary>Replaces the entries up to an index by smaller ones that order the same. Members that lack them get these from now on.
    /// Each entry is replaced at most once.</summary>
    /// <param name="upTo">The last entry to replace; it must be committed.</param>
    /// <param name="lighter">Returns an entry with the same term, index and fingerprint.</param>
    void Lighten(LogIndex upTo, Func<LogEntry, LogEntry> lighter);

    /// <summary>On a leader: the last index that another member has confirmed as durable. 0 if it has confirmed none, and on other
    /// members.</summary>
    LogIndex ConfirmedBy(NodeId node);

    /// <summary>Reports that the content of a snapshot was carried to a node, or could not be.</summary>
    void ReportSnapshot(NodeId node, bool delivered);

    /// <summary>Reports that the transport had no room for a message of this core.</summary>
    void SendRefused(ProtocolMessage message);

    /// <summary>Reports that the transport has room again for messages to a node.</summary>
    void Drained(NodeId node);

    /// <summary>Continues with a new disk generation, after the disk lost something that this member had acknowledged.</summary>
    void BeginDiskGeneration(long diskGeneration);
}
