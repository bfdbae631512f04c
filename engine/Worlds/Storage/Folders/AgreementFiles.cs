using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The small files in which a data folder keeps what its node has agreed on with its network.</summary>
public sealed class AgreementFiles : IAgreementStore
{
    private readonly StorePath _folder;
    private readonly NodeStorageSettings _settings;
    private volatile bool _hasWrittenVersions;
    private volatile bool _hasWrittenSettings;

    internal AgreementFiles(StorePath folder, NodeStorageSettings settings, int newest)
    {
        (_folder, _settings) = (folder, settings);
        Versions = VersionsFile.Read(folder) ?? StoredVersions.None;
        if (Versions.Promised > newest)
            throw new DataFolderException(FolderError.NewerFormat, folder,
                $"the network has moved on to protocol version {Versions.Promised}, but this node would speak at most version {newest}",
                Versions.Promised > PeerVersions.Newest
                    ? $"Use a newer release than {ProgramRelease.Text}"
                    : "Remove `live.protocolVersion`; a network cannot go back");
        Trail = TrailFile.Read(folder);
        // The data would not reveal its application, so the folder must name it before it has any.
        if (settings.Ledger is { Application.Length: > 0 })
            WriteSettings();
    }

    /// <inheritdoc/>
    public string Place => _folder;

    /// <inheritdoc/>
    public StoredVersions Versions { get; }

    /// <inheritdoc/>
    public LedgerTrail Trail { get; }

    /// <summary>Whether a write of the versions has become durable. Thread-safe.</summary>
    internal bool HasWrittenVersions => _hasWrittenVersions;

    /// <summary>Whether a write of the settings has become durable. Thread-safe.</summary>
    internal bool HasWrittenSettings => _hasWrittenSettings;

    /// <inheritdoc/>
    public void WriteVersions(StoredVersions versions)
    {
        if (Trail.Head.Index > LogIndex.Zero && (versions.Promised, versions.State) != (Versions.Promised, Versions.State))
            _folder.Machine.Reached(RarePaths.VersionRaised);
        VersionsFile.Write(_folder, versions);
        _hasWrittenVersions = true;
    }

    /// <inheritdoc/>
    public void WriteTrail((long Offset, byte[] Bytes) changes) => TrailFile.Write(_folder, changes);

    /// <inheritdoc/>
    public void WriteSettings()
    {
        StoredSettings.Write(_folder, _settings);
        _hasWrittenSettings = true;
    }

    /// <inheritdoc/>
    public Exception OtherHistory(string problem, string remedy) =>
        new DataFolderException(FolderError.OtherHistory, _folder, problem, remedy);
}
