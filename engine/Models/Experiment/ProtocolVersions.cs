namespace Aurigraph.Experiment;

/// <summary>The versions of the protocol between nodes that this release speaks. A version names both what may be sent on a connection and
/// what may enter the log and the state. Each release speaks the newest version of the release before it. docs/operating/upgrades.md lists
/// what each version adds.</summary>
public static class ProtocolVersions
{
    /// <summary>The first version in which slim nodes send each other parts of their archives.</summary>
    public const int WithArchiveParts = 5;

    /// <summary>The first version in which nodes tell each other what they have agreed on.</summary>
    public const int WithNotices = 4;

    /// <summary>The first version in which deployments of contracts may enter the log.</summary>
    public const int WithContracts = 4;

    /// <summary>The first version in which nodes compare their histories, and the state hash may cover the content of batches.</summary>
    public const int WithHistories = 5;

    /// <summary>The oldest version that this release speaks.</summary>
    public static int Oldest => 3;

    /// <summary>The newest version that this release speaks.</summary>
    public static int Newest => 5;
}
