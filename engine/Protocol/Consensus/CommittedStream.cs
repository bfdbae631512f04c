using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>How committed entries are bundled and credited on their way to business and slim nodes. Nodes and closed forms both read these
/// values. A scale model stretches the times.</summary>
public static class CommittedStream
{
    /// <summary>A subscriber returns credit at once when it has applied one of this many parts of its window.</summary>
    public const int CreditsPerWindow = 4;

    /// <summary>Batches that wait to be applied have their accounts looked up together, up to this many transactions. The first batch waits
    /// for the accounts of all, and a larger group would save few wake-ups for that wait.</summary>
    public const int GroupTransactionsMax = 256;

    /// <summary>The commits of such a group lie within this time. A disk that falls behind then still applies in short steps.</summary>
    public static Duration GroupSpan { get; } = Duration.FromMilliseconds(25);

    /// <summary>How long a validator collects entries for one message to a business node.</summary>
    public static Duration CollectTime { get; } = Duration.FromMilliseconds(5);

    /// <summary>How often a subscriber checks its publisher and returns smaller credits.</summary>
    public static Duration CheckInterval { get; } = Duration.FromMilliseconds(500);

    /// <summary>The bytes that fill a message. No finality waits for observers, so they get fewer and larger ones, up to 1 MB. Relays
    /// pass them on as they are, so eight must fit into the smallest window of any observer.</summary>
    public static ByteCount Part(NodeRole subscriber, ByteCount observerWindow)
    {
        const long Usual = 256_000;
        return new ByteCount(subscriber == NodeRole.Slim ? Math.Clamp(observerWindow.Bytes / 8, Usual, 1_000_000) : Usual);
    }
}
