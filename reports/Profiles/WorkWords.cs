using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Reports.Profiles;

/// <summary>Says what a resource spent its time on.</summary>
internal static class WorkWords
{
    /// <summary>A second use is named from this share on.</summary>
    private const double NamedMin = 0.15;

    /// <summary>The words after "spends its time on".</summary>
    public static string Of(WorkKind work) => work switch
    {
        WorkKind.LogWrites => "writing the log",
        WorkKind.Syncs => "syncs",
        WorkKind.Checkpoints => "checkpoints",
        WorkKind.StateReads => "reading the state",
        WorkKind.StateWrites => "writing and merging the state",
        WorkKind.Archive => "writing the archive",
        WorkKind.LogReads => "reads for nodes that are behind",
        WorkKind.Requests => "the requests of clients",
        WorkKind.Queries => "answering queries",
        WorkKind.Signatures => "checking signatures",
        WorkKind.SerialSection => "the serial part of admission",
        WorkKind.Batches => "the fixed work for each batch",
        WorkKind.Hashes => "assembling and hashing batches",
        WorkKind.Messages => "messages between nodes",
        WorkKind.Compression => "compression",
        WorkKind.Applying => "applying transactions",
        WorkKind.Contracts => "executing contracts",
        WorkKind.WakeUps => "waking threads",
        WorkKind.Collections => "garbage collection",
        WorkKind.Runtime => "the runtime's own work",
        WorkKind.Services => "work outside the containers",
        WorkKind.Bodies => "new transactions for validators",
        WorkKind.Replication => "replication between validators",
        WorkKind.Stream => "the committed stream",
        _ => throw new ArgumentOutOfRangeException(nameof(work), work, "This kind of work has no words."),
    };

    /// <summary>A sentence on the largest uses, to follow one that names the resource.</summary>
    public static string Sentence(ResourceUse use) =>
        $"{NumberFormat.Percent(use.Shares[0].Share)} of the busy time goes to {Of(use.Largest)}"
        + (use.Shares is [_, { Share: >= NamedMin } next, ..] ? $", and {NumberFormat.Percent(next.Share)} to {Of(next.Work)}." : ".");
}
