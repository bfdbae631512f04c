using Aurigraph.Storage;

namespace Aurigraph.Live.Nodes;

/// <summary>Fits the open files of a state store into the limit of its process, and says when the store has more files than that.</summary>
internal static class TableFiles
{
    /// <summary>The stores of a process may use one in so many of its descriptors. The others are for connections, logs and
    /// archives.</summary>
    private const int DescriptorParts = 2;

    private const int OpenFilesMin = 32;

    /// <summary>Lowers the open files of a node's settings to its share of the descriptors.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="descriptorLimit">The limit of the process; null if it has none, or it is not known.</param>
    /// <param name="stores">The stores of the process; at least 1.</param>
    public static NodeStorageSettings Within(NodeStorageSettings settings, long? descriptorLimit, int stores)
    {
        long share = Math.Max(OpenFilesMin, (descriptorLimit ?? long.MaxValue) / DescriptorParts / stores);
        return settings with { State = settings.State with { OpenFiles = (int)Math.Min(settings.State.OpenFiles, share) } };
    }

    /// <summary>Says that a store must open its files again and again, with the remedy; null if all can stay open.</summary>
    /// <param name="dataFolder">The data folder of the node, which must exist.</param>
    /// <param name="wanted">The open files that its memory allows.</param>
    /// <param name="granted">The open files that it has.</param>
    public static string? Shortage(string dataFolder, int wanted, int granted)
    {
        int tables = Directory.EnumerateDirectories(dataFolder, "state*").SelectMany(Directory.EnumerateFiles)
            .Count(file => Path.GetExtension(file) is ".sst" or ".ldb");
        string remedy = granted < wanted ? "Raise the limit of open files (ulimit -n, or LimitNOFILE of systemd)"
            : "Give the node more memory";
        return tables <= granted ? null
            : $"the state store has {tables} files, but only {granted} can stay open, so lookups are slow. {remedy}";
    }
}
