using Aurigraph.Node.Membership;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Encodes the fields of messages.</summary>
public static partial class WireCodec
{
    /// <summary>The number that identifies the type of a message on the wire.</summary>
    internal static int NumberOf(NetworkMessage message) => (int)TypeOf(message);

    private static WireType TypeOf(NetworkMessage message) => message switch
    {
        ConsensusMessage consensus => TypeOf(consensus.Message) | (consensus.DiskGeneration == 0 ? default : WireType.WithDiskGeneration),
        BodyPush => WireType.BodyPush,
        BodyCredit => WireType.BodyCredit,
        BodyPull => WireType.BodyPull,
        BodySkipped => WireType.BodySkipped,
        FinalNotice => WireType.FinalNotice,
        LeaderAnnouncement => WireType.LeaderAnnouncement,
        Proposal => WireType.Proposal,
        ProposalRejected => WireType.ProposalRejected,
        SnapshotChunk => WireType.SnapshotChunk,
        SnapshotProgress => WireType.SnapshotProgress,
        StreamBatch => WireType.StreamBatch,
        StreamCredit => WireType.StreamCredit,
        StreamRefused => WireType.StreamRefused,
        StreamSubscribe => WireType.StreamSubscribe,
        DiskGenerationNotice => WireType.DiskGenerationNotice,
        FoundingNotice => WireType.FoundingNotice,
        ArchiveRequest => WireType.ArchiveRequest,
        ArchivePart => WireType.ArchivePart,
        CommitQuery => WireType.CommitQuery,
        CommitReport => WireType.CommitReport,
        _ => throw new ArgumentException(
            $"A {message.GetType().Name} has no wire format; add its type to {nameof(WireCodec)}.", nameof(message)),
    };

    /// <summary>Returns the size of the bodies in a message, in bytes.</summary>
    private static long BodyBytes(NetworkMessage message)
    {
        switch (message)
        {
            case BodyPush push:
                return push.Body.Reference.Bytes;
            case Proposal proposal:
                return proposal.Body?.Reference.Bytes ?? 0;
            case SnapshotChunk chunk:
                return chunk.Length;
            case StreamBatch { Content: StreamContent.Full } stream:
                return BodyBytes(stream.Entries, always: true);
            case ArchivePart part:
                return BodyBytes(part.Entries, always: true);
            case ConsensusMessage { Message: EntryMessage append }:
                return BodyBytes(append.Entries, always: false);
            default:
                return 0;
        }
    }

    private static long BodyBytes<T>(T entries, bool always)
        where T : IReadOnlyList<LogEntry>
    {
        long bytes = 0;
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Payload is BatchPayload batch && (always || batch.Body is not null))
                bytes += batch.Reference.Bytes;
        }
        return bytes;
    }

    private static void WriteFields(ref WireWriter writer, NodeId from, NodeId to, NetworkMessage message)
    {
        switch (message)
        {
            case ConsensusMessage consensus:
                WriteConsensus(ref writer, from, to, consensus);
                break;
            case BodyPush push:
                writer.Reference(push.Body.Reference);
                writer.Flag(push.Pulled);
                EntryCodec.WriteBody(ref writer, push.Body.Reference, push.Body);
                break;
            case BodyCredit credit:
                writer.Int64(credit.Incarnation);
                writer.Int64(credit.Sequence);
                break;
            case BodyPull pull:
                writer.Int32(pull.References.Count);
                WriteReferences(ref writer, pull.References);
                break;
            case BodySkipped skipped:
                RequireSame(skipped.Id.Origin, from, "the origin of a skipped body must be the sender");
                writer.Position16(skipped.Id);
                break;
            case FinalNotice notice:
                RequireSame(notice.Last.Origin, to, "the origin of a final notice must be the receiver");
                writer.Position16(notice.Last);
                writer.Time(notice.Stamp.Held);
                writer.Time(notice.Stamp.Committed);
                break;
            case LeaderAnnouncement announcement:
                writer.Term(announcement.Term);
                break;
            case Proposal proposal:
                WriteProposal(ref writer, proposal);
                break;
            case ProposalRejected rejected:
                writer.Position16(rejected.First);
                writer.Node(rejected.First.Origin);
                writer.Byte((byte)rejected.Reason);
                writer.Node(rejected.LeaderHint);
                writer.Term(rejected.Term);
                break;
            case ArchiveRequest request:
                WriteArchiveRequest(ref writer, request);
                break;
            case ArchivePart part:
                WriteArchivePart(ref writer, part);
                break;
            default:
                WriteStateTransfer(ref writer, message);
                break;
        }
    }

    private static void WriteStateTransfer(ref WireWriter writer, NetworkMessage message)
    {
        switch (message)
        {
            case SnapshotChunk chunk:
                WriteChunk(ref writer, chunk);
                break;
            case SnapshotProgress progress:
                writer.Index(progress.Index);
                writer.Term(progress.Term);
                writer.Int64(progress.Received);
                break;
            case StreamBatch stream:
                writer.Index(stream.Applied);
                writer.Time(stream.CommittedAt);
                writer.Byte((byte)stream.Content);
                for (int i = 0; i < stream.Entries.Count; i++)
                    EntryCodec.WriteEntry(ref writer, stream.Entries[i], stream.Content == StreamContent.Full);
                break;
            case StreamCredit credit:
                writer.Index(credit.Applied);
                break;
            case StreamRefused refused:
                writer.Term(refused.Term);
                writer.Node(refused.Leader);
                break;
            case CommitQuery query:
                writer.Time(query.AskedAt);
                writer.Flag(query.ServesClients);
                break;
            case CommitReport report:
                writer.Time(report.AskedAt);
                writer.Index(report.Commit);
                writer.Flag(report.AnotherServes);
                break;
            case StreamSubscribe subscribe:
                writer.Index(subscribe.After);
                writer.Int64(subscribe.Window.Bytes);
                writer.Byte((byte)subscribe.Content);
                break;
            case DiskGenerationNotice notice:
                writer.Int64(notice.DiskGeneration);
                writer.Flag(notice.IsFounded);
                writer.Int64(notice.Answered);
                break;
            case FoundingNotice founding:
                writer.Int64(founding.DiskGeneration);
                writer.Int32(founding.Founders.Count);
                foreach (Founder founder in founding.Founders)
                {
                    writer.Node(founder.Node);
                    writer.Int64(founder.DiskGeneration);
                }
                break;
            default:
                throw new InvariantException(
                    $"{nameof(WireCodec)} has a type for {message.GetType().Name}, but does not write its fields.");
        }
    }

    private static void WriteProposal(ref WireWriter writer, Proposal proposal)
    {
        writer.Int32(proposal.References.Count);
        writer.Flag(proposal.Body is not null);
        WriteReferences(ref writer, proposal.References);
        if (proposal.Body is null)
            return;
        if (proposal.References.Count != 1 || proposal.References[0].Id != proposal.Body.Reference.Id)
            throw new ArgumentException(
                $"A proposal with the body of {proposal.Body.Reference.Id} must refer to this batch only, " +
                $"but has {proposal.References.Count} references.",
                nameof(proposal));
        EntryCodec.WriteBody(ref writer, proposal.References[0], proposal.Body);
    }

    private static void WriteChunk(ref WireWriter writer, SnapshotChunk chunk)
    {
        if (chunk.Content.Length != chunk.Length)
            throw new ArgumentException(
                $"A part of a snapshot has {chunk.Content.Length} of its {chunk.Length} bytes. Only materialised snapshots can be sent.",
                nameof(chunk));
        writer.Term(chunk.Term);
        writer.Index(chunk.Mark.Index);
        writer.Term(chunk.Mark.Term);
        writer.Int64(chunk.Offset);
        writer.Int64(chunk.Length);
        writer.Int64(chunk.Total);
        writer.UInt32(Crc32C.Of(chunk.Content.Span));
        writer.Zeros(ChunkReserved);
        writer.Body(chunk.Content);
    }

    private static void WriteReferences(ref WireWriter writer, IReadOnlyList<BatchReference> references)
    {
        for (int i = 0; i < references.Count; i++)
            writer.Reference(references[i]);
    }

    private static void RequireSame(NodeId named, NodeId implied, string rule)
    {
        if (named != implied)
            throw new ArgumentException($"The message names {named} instead of {implied}: {rule}.", nameof(named));
    }
}
