namespace Aurigraph.Capacity.Ceilings;

/// <summary>Sizes in bytes of the messages and disk records of a node. A test compares them with the codec and the log store.</summary>
internal static class WireSizes
{
    public const int Frame = 18;
    public const int Reference = 64;
    public const int Digest = 32;
    public const int EntryHeader = 20;
    public const int ConsensusHeader = 32;
    public const int Position = 16;

    /// <summary>Header of a record on disk.</summary>
    public const int RecordHeader = 16;

    /// <summary>Term, vote and commit index, written together with the entries.</summary>
    public const int ProtocolState = 24;

    /// <summary>Header of a committed stream message.</summary>
    public const int Stream = Frame + 17;

    /// <summary>A body sent by its origin, without the transactions.</summary>
    public const int Push = Frame + Reference + 1;

    /// <summary>A proposal of one batch, without the transactions.</summary>
    public const int Proposal = Frame + 5 + Reference;

    /// <summary>A consensus message without entries.</summary>
    public const int Consensus = Frame + ConsensusHeader;

    /// <summary>One entry of an append, without the transactions.</summary>
    public const int Entry = EntryHeader + Reference;

    /// <summary>Tells an origin that a batch is final.</summary>
    public const int FinalNotice = Frame + Position + 16;

    /// <summary>Returns credit for bodies to an origin.</summary>
    public const int BodyCredit = Frame + Position;

    /// <summary>Returns credit for the committed stream to the validator that sends it.</summary>
    public const int StreamCredit = Frame + 8;
}
