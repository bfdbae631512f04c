using Aurigraph.Consensus;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Members;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Ordering;

/// <summary>Something that a validator must do after an input. Outputs are carried out at once, in the order in which they
/// appear.</summary>
public abstract record OrderingOutput;

/// <summary>Compare a body with the digest in its reference, then call <see cref="BatchOrdering.BodyChecked"/>.</summary>
/// <param name="Held">The body.</param>
public sealed record CheckDigest(HeldBody Held) : OrderingOutput;

/// <summary>Check the signatures of a body's transactions, then call <see cref="BatchOrdering.BodyChecked"/>.</summary>
/// <param name="Held">The body.</param>
public sealed record CheckSignatures(HeldBody Held) : OrderingOutput;

/// <summary>Write a body to disk, then call <see cref="BatchOrdering.BodyStored"/>.</summary>
/// <param name="Held">The body.</param>
public sealed record StoreBody(HeldBody Held) : OrderingOutput;

/// <summary>Delete a body that no entry refers to from the disk.</summary>
/// <param name="Id">The batch.</param>
public sealed record DropBody(BatchId Id) : OrderingOutput;

/// <summary>Read a body from disk, then call <see cref="BatchOrdering.BodyFetched"/>.</summary>
/// <param name="Reference">The batch.</param>
public sealed record FetchBody(BatchReference Reference) : OrderingOutput;

/// <summary>Send a body to a node that requested it.</summary>
/// <param name="To">The node.</param>
/// <param name="Body">The body.</param>
public sealed record SendBody(NodeId To, BatchBody Body) : OrderingOutput;

/// <summary>Read a body from disk and send it to a node that requested it. Skip it if it was compacted meanwhile: the node lags and will
/// get a snapshot.</summary>
/// <param name="To">The node.</param>
/// <param name="Reference">The batch.</param>
public sealed record SendStoredBody(NodeId To, BatchReference Reference) : OrderingOutput;

/// <summary>Pass a request for bodies on to the business node that runs on this validator. They may never have reached the validator, but
/// their origin still holds them.</summary>
/// <param name="Asker">The node that requested them.</param>
/// <param name="References">The batches.</param>
public sealed record AskOwnOrigin(NodeId Asker, IReadOnlyList<BatchReference> References) : OrderingOutput;

/// <summary>Request bodies from another node.</summary>
/// <param name="From">The node.</param>
/// <param name="References">The batches, in log order.</param>
public sealed record PullBodies(NodeId From, IReadOnlyList<BatchReference> References) : OrderingOutput;

/// <summary>Tell an origin that its bodies up to a batch have left memory, so that it may send as many bytes again.</summary>
/// <param name="Last">The last of these batches.</param>
public sealed record CreditOrigin(BatchId Last) : OrderingOutput;

/// <summary>Pass references on to the leader, because they were proposed to another validator.</summary>
/// <param name="Leader">The leader.</param>
/// <param name="References">The batches.</param>
public sealed record ForwardProposal(NodeId Leader, IReadOnlyList<BatchReference> References) : OrderingOutput;

/// <summary>Tell an origin that a batch and all later ones were rejected.</summary>
/// <param name="First">The first rejected batch.</param>
/// <param name="Reason">The reason.</param>
public sealed record RejectProposal(BatchId First, ProposalRejection Reason) : OrderingOutput;

/// <summary>Tell an origin that a batch which it proposed again is already final.</summary>
/// <param name="Id">The batch.</param>
public sealed record ConfirmFinal(BatchId Id) : OrderingOutput;

/// <summary>A batch entered the leader's log. Its entry leaves with the core's next output.</summary>
/// <param name="Result">The position of the entry.</param>
public sealed record BatchProposed(ProposeResult Result) : OrderingOutput;

/// <summary>The limit on transactions in flight began or ceased to hold back batches.</summary>
/// <param name="IsReached">Whether it holds back batches now.</param>
public sealed record InFlightLimitChanged(bool IsReached) : OrderingOutput;

/// <summary>Tell another validator the disk generation of this one.</summary>
/// <param name="To">The validator.</param>
public sealed record AnnounceDiskGeneration(NodeId To) : OrderingOutput;

/// <summary>Tell a validator that does not know them who founded the cluster.</summary>
/// <param name="To">The validator.</param>
public sealed record SendFounders(NodeId To) : OrderingOutput;

/// <summary>Store a new disk generation, then call <see cref="MembershipPlanner.DiskGenerationStored"/>.</summary>
/// <param name="Lost">The highest index that this validator acknowledged and lost.</param>
public sealed record RenewDiskGeneration(LogIndex Lost) : OrderingOutput;

/// <summary>The role of this validator in its cluster has changed.</summary>
/// <param name="Status">The role.</param>
public sealed record ReportMembership(MembershipStatus Status) : OrderingOutput;

/// <summary>Report after a time that the timer has elapsed. Ignore this while the same timer is running.</summary>
/// <param name="Timer">The timer.</param>
/// <param name="Wait">The time.</param>
public sealed record SetTimer(OrderingTimer Timer, Duration Wait) : OrderingOutput;

/// <summary>The timers of <see cref="BatchOrdering"/> and <see cref="MembershipPlanner"/>.</summary>
public enum OrderingTimer
{
    /// <summary>Look for missing bodies.</summary>
    Pulls,

    /// <summary>Send the credits that are due.</summary>
    Credits,

    /// <summary>Propose the next change of the members.</summary>
    MemberChanges,

    /// <summary>Announce the disk generation again, and forget old announcements.</summary>
    DiskGenerations,
}
