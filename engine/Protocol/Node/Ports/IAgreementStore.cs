using Aurigraph.Node.Agreement;

namespace Aurigraph.Node.Ports;

/// <summary>What a data folder keeps about its network: protocol versions, settings, and the hashes of the last entries. Writes wait for
/// the disk, and throw <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> if they fail.</summary>
public interface IAgreementStore
{
    /// <summary>The folder, for messages.</summary>
    string Place { get; }

    /// <summary>The versions that the folder had at the start.</summary>
    StoredVersions Versions { get; }

    /// <summary>The trail that the folder had at the start. The node keeps it up to date.</summary>
    LedgerTrail Trail { get; }

    /// <summary>Writes the versions, durably.</summary>
    void WriteVersions(StoredVersions versions);

    /// <summary>Writes changes of the trail, without a sync.</summary>
    void WriteTrail((long Offset, byte[] Bytes) changes);

    /// <summary>Binds the folder to the settings with which the node runs.</summary>
    void WriteSettings();

    /// <summary>Returns the error with which a node refuses this folder because it is of another history.</summary>
    Exception OtherHistory(string problem, string remedy);
}
