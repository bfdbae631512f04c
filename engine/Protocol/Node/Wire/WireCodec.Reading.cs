using System.Buffers.Binary;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Decodes the fields of messages.</summary>
public static partial class WireCodec
{
    private const int ChunkReserved = 12;
    private const int FounderSize = 12;

    private static NetworkMessage ReadFields(ref WireReader reader, WireType type, NodeId from, NodeId to)
    {
        switch (type)
        {
            case WireType.BodyPush:
                BatchReference pushed = reader.Reference();
                bool pulled = reader.Flag();
                return new BodyPush(reader.Body(pushed), pulled);
            case WireType.BodyCredit:
                return new BodyCredit(reader.Int64(), reader.Int64());
            case WireType.BodyPull:
                return new BodyPull(reader.References(reader.Int32()));
            case WireType.BodySkipped:
                return new BodySkipped(reader.Id(from));
            case WireType.FinalNotice:
                return new FinalNotice(reader.Id(to), new FinalityStamp(reader.Time(), reader.Time()));
            case WireType.LeaderAnnouncement:
                return new LeaderAnnouncement(reader.Term());
            case WireType.Proposal:
                return ReadProposal(ref reader);
            case WireType.ProposalRejected:
                return ReadProposalRejected(ref reader);
            case WireType.SnapshotChunk:
                return ReadChunk(ref reader);
            case WireType.SnapshotProgress:
                return new SnapshotProgress(reader.Index(), reader.Term(), reader.Int64());
            case WireType.StreamBatch:
                return ReadStream(ref reader);
            case WireType.StreamCredit:
                return new StreamCredit(reader.Index());
            case WireType.StreamRefused:
                return new StreamRefused(reader.Term(), reader.Node());
            case WireType.DiskGenerationNotice:
                return new DiskGenerationNotice(reader.Int64(), reader.Flag(), reader.Int64());
            case WireType.FoundingNotice:
                return ReadFounding(ref reader);
            case WireType.StreamSubscribe:
                return ReadSubscribe(ref reader);
            case WireType.ArchiveRequest:
                return ReadArchiveRequest(ref reader);
            case WireType.ArchivePart:
                return ReadArchivePart(ref reader);
            case WireType.CommitQuery:
                return new CommitQuery(reader.Time(), reader.Flag());
            case WireType.CommitReport:
                return new CommitReport(reader.Time(), reader.Index(), reader.Flag());
            default:
                return ReadConsensus(ref reader, type, from, to);
        }
    }

    private static Proposal ReadProposal(ref WireReader reader)
    {
        int count = reader.Int32();
        bool hasBody = reader.Flag();
        BatchReference[] references = reader.References(count);
        if (hasBody && count != 1)
            throw new WireFormatException(WireError.Value, $"A proposal of {count} batches has a body", "a body only with a single batch");
        return new Proposal(references, hasBody ? reader.Body(references[0]) : null);
    }

    private static ProposalRejected ReadProposalRejected(ref WireReader reader)
    {
        (long incarnation, long sequence) = (reader.Int64(), reader.Int64());
        var first = new BatchId(reader.Node(), incarnation, sequence);
        return new ProposalRejected(first, reader.Enum<ProposalRejection>(6), reader.Node(), reader.Term());
    }

    private static SnapshotChunk ReadChunk(ref WireReader reader)
    {
        Term term = reader.Term();
        var mark = new SnapshotMark(reader.Index(), reader.Term(), MemberConfiguration.Empty);
        (long offset, long length, long total) = (reader.Int64(), reader.Int64(), reader.Int64());
        if (offset < 0 || length < 0 || total < 0 || offset > total - length)
            throw new WireFormatException(
                WireError.Value, $"A part of a snapshot has {length} bytes at offset {offset} of {total}", "a part within the snapshot");
        uint checksum = reader.UInt32();
        reader.Zeros(ChunkReserved);
        ReadOnlyMemory<byte> content = reader.Content(length);
        if (Crc32C.Of(content.Span) is var found && found != checksum)
            throw new WireFormatException(
                WireError.Checksum, $"A part of a snapshot has the checksum {found:x8}", $"{checksum:x8}, as stated in the part");
        return new SnapshotChunk(term, mark, LedgerState.Empty, offset, length, total, content);
    }

    private static StreamBatch ReadStream(ref WireReader reader)
    {
        LogIndex applied = reader.Index();
        VirtualTime committedAt = reader.Time();
        StreamContent content = reader.Enum<StreamContent>(3);
        return new StreamBatch(EntryCodec.ReadEntries(ref reader, content == StreamContent.Full), applied, content, committedAt);
    }

    private static StreamSubscribe ReadSubscribe(ref WireReader reader)
    {
        LogIndex after = reader.Index();
        var window = new ByteCount(reader.Int64());
        return new StreamSubscribe(after, reader.Enum<StreamContent>(3), window);
    }

    private static FoundingNotice ReadFounding(ref WireReader reader)
    {
        long diskGeneration = reader.Int64();
        int count = reader.Int32();
        if (count < 0 || count > reader.Remaining / FounderSize)
            throw new WireFormatException(
                WireError.Length, $"A founding notice claims {count} founders, but only {reader.Remaining} bytes are left", "enough bytes");
        var founders = new Founder[count];
        for (int i = 0; i < count; i++)
            founders[i] = new Founder(reader.Node(), reader.Int64());
        return new FoundingNotice(diskGeneration, founders);
    }
}
