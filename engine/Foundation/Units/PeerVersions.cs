namespace Aurigraph.Units;

/// <summary>The versions of the protocol between nodes, and what each of them adds.</summary>
public static class PeerVersions
{
    /// <summary>The oldest version that this release speaks.</summary>
    public const int Oldest = 3;

    /// <summary>The newest version that this release speaks.</summary>
    public const int Newest = 8;

    /// <summary>The first version in which nodes tell each other what they have agreed on.</summary>
    public const int WithNotices = 4;

    /// <summary>The first version in which nodes compare their histories, and the state hash may cover the content of batches.</summary>
    public const int WithHistories = 5;

    /// <summary>The first version in which slim nodes send each other parts of their archives.</summary>
    public const int WithArchiveParts = 5;

    /// <summary>The first version in which calls may enter the log: transactions that state their own size and accounts.</summary>
    public const int WithCalls = 6;

    /// <summary>The first version whose validators all distinguish a question for their index from a subscription.</summary>
    public const int WithStreamQuestions = 6;

    /// <summary>The first version in which calls may name the keys of records, and snapshots may have records.</summary>
    public const int WithRecords = 7;

    /// <summary>The first version in which the digest of a batch is its BLAKE3 hash instead of its SHA-256 hash.</summary>
    public const int WithBlake3 = 7;

    /// <summary>The first version in which Ed25519 signatures are judged by a rule that lets a node check many at once.</summary>
    public const int WithSignatureGroups = 8;

    /// <summary>The version that a network must use before it takes calls.</summary>
    /// <param name="hasRecords">Whether its application has records.</param>
    public static int ForCalls(bool hasRecords) => hasRecords ? WithRecords : WithCalls;
}
