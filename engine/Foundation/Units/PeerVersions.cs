namespace Aurigraph.Units;

/// <summary>The versions of the protocol between nodes. A version names both what may be sent on a connection and what may enter the log
/// and the state. A release speaks its own version and the newest one of the release before it.</summary>
public static class PeerVersions
{
    /// <summary>The oldest version that this release speaks. A node admits no transactions until its network uses it, because validators
    /// that have not promised it refuse some valid signatures.</summary>
    public const int Oldest = 8;

    /// <summary>The newest version that this release speaks.</summary>
    public const int Newest = 8;

    /// <summary>What a node stores and tells its peers while it has agreed on nothing. Peers adopt the highest version that they hear of,
    /// so this must never rise with <see cref="Oldest"/>.</summary>
    public const int Unagreed = 3;

    /// <summary>The first version with calls. A data folder that has promised an older one contains none.</summary>
    public const int WithCalls = 6;
}
