using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Wire;

/// <summary>Sizes of parts of a frame, in bytes.</summary>
public static class WireFormat
{
    /// <summary>Frame header: length 4, version 1, type 1, sender 4, receiver 4, checksum 4.</summary>
    public const int Frame = 18;

    /// <summary>Batch reference.</summary>
    public const int Reference = BatchReference.Size;

    /// <summary>Client operation without its texts: client 4, number 8, kind 1, and the lengths of key, value and expected value
    /// 6.</summary>
    public const int OperationHeader = 19;

    /// <summary>Log entry without its payload: term 8, index 8, kind and length of the payload 4.</summary>
    public const int EntryHeader = 20;

    /// <summary>Consensus message without entries: term 8, and three numbers of 8 that depend on the type.</summary>
    public const int ConsensusHeader = 32;

    /// <summary>The sender's disk generation in a consensus message; absent if it is 0.</summary>
    public const int DiskGeneration = 8;

    /// <summary>Position of a batch: incarnation 8, sequence number 8.</summary>
    public const int Position = 16;
}
