namespace Aurigraph.Node.Wire;

/// <summary>The type byte of a frame. Never reuse a number for another type. Numbers from 32 to 63 belong to the messages of consensus
/// protocols; see <see cref="OrderingProtocol.MessageNumbers"/>.</summary>
internal enum WireType : byte
{
    BodyCredit = 1,
    BodyPull = 2,
    BodyPush = 3,
    BodySkipped = 4,
    FinalNotice = 5,
    LeaderAnnouncement = 6,
    Proposal = 7,
    ProposalRejected = 8,
    SnapshotChunk = 9,
    SnapshotProgress = 10,
    StreamBatch = 11,
    StreamCredit = 12,
    StreamRefused = 13,
    StreamSubscribe = 14,
    DiskGenerationNotice = 15,
    FoundingNotice = 16,
    ArchiveRequest = 24,
    ArchivePart = 25,
    CommitQuery = 26,
    CommitReport = 27,

    /// <summary>Flag added to the type of a consensus message that includes the sender's disk generation.</summary>
    WithDiskGeneration = 64,
}
