using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The versions of the protocol between nodes that this release speaks. A version names both what may be sent on a connection and
/// what may enter the log and the state. Each release speaks the newest version of the release before it. docs/reference/compatibility.md
/// lists what each version adds. The node itself lies below this assembly, and reads them from <see cref="PeerVersions"/>.</summary>
public static class ProtocolVersions
{
    /// <inheritdoc cref="PeerVersions.WithArchiveParts"/>
    public const int WithArchiveParts = PeerVersions.WithArchiveParts;

    /// <inheritdoc cref="PeerVersions.WithNotices"/>
    public const int WithNotices = PeerVersions.WithNotices;

    /// <summary>The first version in which deployments of contracts may enter the log.</summary>
    public const int WithContracts = 4;

    /// <inheritdoc cref="PeerVersions.WithHistories"/>
    public const int WithHistories = PeerVersions.WithHistories;

    /// <inheritdoc cref="PeerVersions.WithCalls"/>
    public const int WithCalls = PeerVersions.WithCalls;

    /// <inheritdoc cref="PeerVersions.WithRecords"/>
    public const int WithRecords = PeerVersions.WithRecords;

    /// <inheritdoc cref="PeerVersions.WithBlake3"/>
    public const int WithBlake3 = PeerVersions.WithBlake3;

    /// <inheritdoc cref="PeerVersions.WithSignatureGroups"/>
    public const int WithSignatureGroups = PeerVersions.WithSignatureGroups;

    /// <inheritdoc cref="PeerVersions.Oldest"/>
    public static int Oldest => PeerVersions.Oldest;

    /// <inheritdoc cref="PeerVersions.Newest"/>
    public static int Newest => PeerVersions.Newest;
}
