namespace Aurigraph.Units;

/// <summary>How Ed25519 signatures are divided into groups, each of which one thread checks with a single equation. The node and its
/// models share these rules.</summary>
public static class SignatureGroups
{
    /// <summary>The most signatures in a group. Larger groups save little more, and no longer fit into the cache of a core.</summary>
    public const int SizeMax = 1_024;

    /// <summary>A further thread is woken only for so many signatures, where each costs about a sixth more than in a full group.</summary>
    public const int LargeMin = 256;

    /// <summary>How many threads share some signatures: from 1 to <paramref name="threadsMax"/>, which is at least 1.</summary>
    public static int ThreadsFor(double signatures, int threadsMax) => (int)Math.Clamp(signatures / LargeMin, 1, threadsMax);

    /// <summary>Into how many equal groups a thread divides its signatures; at least 1.</summary>
    public static int GroupsOf(double signatures) => (int)Math.Max(1, Math.Ceiling(signatures / SizeMax));
}
