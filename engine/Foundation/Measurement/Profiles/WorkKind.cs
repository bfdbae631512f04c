namespace Aurigraph.Measurement.Profiles;

/// <summary>What a resource spends its time on. Results have these names in lower case with hyphens.</summary>
internal enum WorkKind
{
    // The work of disks comes first, up to LogReads.
    LogWrites,
    Syncs,
    Checkpoints,
    StateReads,
    StateWrites,
    Archive,
    LogReads,

    Requests,
    Queries,
    Signatures,
    SerialSection,
    Batches,
    Hashes,
    Messages,
    Compression,
    Applying,
    Contracts,
    WakeUps,
    Collections,
    Runtime,

    /// <summary>What runs on a host outside its containers.</summary>
    Services,

    /// <summary>Traffic from admitting nodes to validators.</summary>
    Bodies,

    /// <summary>Traffic between validators.</summary>
    Replication,

    /// <summary>Traffic to business and slim nodes.</summary>
    Stream,
}
