using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>How committed entries are bundled and credited on their way to business and slim nodes. Nodes and closed forms both read these
/// values. A scale model stretches the times.</summary>
public static class CommittedStream
{
    /// <summary>A subscriber returns credit at once when it has applied one of this many parts of its window.</summary>
    public const int CreditsPerWindow = 4;

    /// <summary>How long a validator collects entries for one message to a business node.</summary>
    public static Duration CollectTime { get; } = Duration.FromMilliseconds(5);

    /// <summary>How often a subscriber checks its publisher and returns smaller credits.</summary>
    public static Duration CheckInterval { get; } = Duration.FromMilliseconds(500);

    /// <summary>The bytes that fill a message. Observers that accept a longer delay get fewer and larger ones, up to 1 MB. Relays pass them
    /// on as they are, so eight must fit into the smallest window of any observer.</summary>
    public static ByteCount Part(NodeRole subscriber, Duration observerDelay, ByteCount observerWindow, double slowdown)
    {
        const long Usual = 256_000;
        bool isPatient = subscriber == NodeRole.Slim && observerDelay > CollectTime * slowdown;
        return new ByteCount(isPatient ? Math.Clamp(observerWindow.Bytes / 8, Usual, 1_000_000) : Usual);
    }
}
