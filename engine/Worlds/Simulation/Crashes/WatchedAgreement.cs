using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Notes which writes of a node's small files have returned.</summary>
/// <param name="files">The files.</param>
/// <param name="hasSettings">Whether the start has found the file with the settings.</param>
internal sealed class WatchedAgreement(IAgreementStore files, bool hasSettings) : IAgreementStore
{
    /// <summary>The versions that the folder may have after a crash, from the last completed write or a later one.</summary>
    public IReadOnlyList<StoredVersions> Possible { get; private set; } = [files.Versions];

    /// <summary>Whether the file with the settings must be durable.</summary>
    public bool HasSettings { get; private set; } = hasSettings;

    /// <inheritdoc/>
    public string Place => files.Place;

    /// <inheritdoc/>
    public StoredVersions Versions => files.Versions;

    /// <inheritdoc/>
    public LedgerTrail Trail => files.Trail;

    /// <inheritdoc/>
    public void WriteVersions(StoredVersions versions)
    {
        Possible = [.. Possible.Append(versions).Distinct()];
        files.WriteVersions(versions);
        Possible = [versions];
    }

    /// <inheritdoc/>
    public void WriteTrail((long Offset, byte[] Bytes) changes) => files.WriteTrail(changes);

    /// <inheritdoc/>
    public void WriteSettings()
    {
        files.WriteSettings();
        HasSettings = true;
    }

    /// <inheritdoc/>
    public Exception OtherHistory(string problem, string remedy) => files.OtherHistory(problem, remedy);
}
