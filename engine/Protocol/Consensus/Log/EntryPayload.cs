namespace Aurigraph.Consensus.Log;

/// <summary>What an entry orders.</summary>
/// <remarks>The core only measures and fingerprints payloads. The node layer defines their meaning, for example a reference to a batch of
/// transactions, with or without the body.</remarks>
public abstract class EntryPayload
{
    /// <summary>The bytes that the entry adds to an append on the wire. Count against <see cref="CoreOptions.MaxAppendBytes"/> and
    /// <see cref="CoreOptions.MaxInflightBytes"/>. Not negative, and constant.</summary>
    public abstract long Size { get; }

    /// <summary>The bytes that count against <see cref="CoreOptions.MaxUncommittedBytes"/> until the entry is committed. Differs from
    /// <see cref="Size"/> if the entry references a body that travels separately. Not negative, and constant.</summary>
    public virtual long QuotaSize => Size;

    /// <summary>A fingerprint: equal payloads have equal ones, in every process.</summary>
    public abstract ulong TraceHash { get; }
}
