namespace Aurigraph.Tests.Support;

/// <summary>Test data of other projects, which is not in this repository.</summary>
internal static class ExternalData
{
    /// <summary>Names the folder of that data, absolute or relative to the repository.</summary>
    public const string Variable = "AURIGRAPH_EXTERNAL_DATA";

    /// <summary>The folder with the transcripts of etcd raft; null when it is missing.</summary>
    public static string? RaftTranscripts => Folder("etcd-raft");

    /// <summary>The folder with the histories of Porcupine; null when it is missing.</summary>
    public static string? PorcupineHistories => Folder("porcupine");

    private static string? Folder(string name)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } data)
            return null;
        string folder = Path.GetFullPath(Path.Combine(data, name), RepositoryFolder.Root);
        return Directory.Exists(folder) ? folder : null;
    }
}
