using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Runs.Progress;

/// <summary>Writes the seconds of a live run, or the early knees of a capacity study, to a file in a hidden folder beside its result,
/// so that other processes can watch it.</summary>
public sealed class ProgressFile : IDisposable
{
    private const string FileName = "progress.jsonl";
    private const string StudyPrefix = ".capacity-";

    // The share mode tells readers whether this process still runs.
    private readonly FileStream _file;
    private readonly IntervalStream _seconds;
    private readonly bool _isStudy;
    private bool _isBroken;

    /// <summary>Creates the file.</summary>
    /// <param name="folder">The folder of the run.</param>
    /// <param name="experiment">What is run.</param>
    public ProgressFile(string folder, ExperimentDefinition experiment)
        : this(folder, experiment.Name, experiment.LoadTime.Seconds, isStudy: false)
    {
    }

    private ProgressFile(string folder, string name, double loadSeconds, bool isStudy)
    {
        // A buffer would keep what a full disk has refused, and fail again when the file is closed.
        _file = new FileStream(Path.Combine(folder, FileName), FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
        _seconds = new IntervalStream(Write);
        _isStudy = isStudy;
        Write(new JsonObject { ["scenario"] = name, ["loadSeconds"] = loadSeconds, ["isStudy"] = isStudy });
    }

    /// <summary>Creates the file of a capacity study, in a folder of its own. Removes the folders that killed studies have left.</summary>
    /// <param name="report">The folder that its report will have.</param>
    /// <param name="scenarios">Names of its scenarios.</param>
    public static ProgressFile OfStudy(string report, IEnumerable<string> scenarios)
    {
        string results = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(report)))!;
        DirectoryInfo folder = Directory.CreateDirectory(Path.Combine(results, $"{StudyPrefix}{Guid.NewGuid():N}"));
        foreach (DirectoryInfo other in folder.Parent!.GetDirectories($"{StudyPrefix}*").Where(other => other.LinkTarget is null))
            RemoveIfAbandoned(other);
        return new ProgressFile(folder.FullName, string.Join(", ", scenarios), 0, isStudy: true);
    }

    /// <summary>Adds what the run reports.</summary>
    public void Add(RunProgress progress) => _seconds.Add(progress);

    /// <summary>Adds the state of a study, which replaces the one before.</summary>
    /// <param name="share">The completed share of its probes, from 0 to 1.</param>
    /// <param name="knees">An entry for each of its scenarios.</param>
    public void Add(double share, IReadOnlyList<KneeInProgress> knees) =>
        Write(new JsonObject
        {
            ["share"] = share,
            ["knees"] = new JsonArray(
                [.. knees.Select(k => new JsonObject { ["scenario"] = k.Scenario, ["tps"] = k.Tps, ["basis"] = k.Basis })]),
        });

    /// <summary>Deletes the file, and the folder of a study.</summary>
    public void Dispose()
    {
        _file.Dispose();
        File.Delete(_file.Name);
        if (_isStudy)
            Directory.Delete(Path.GetDirectoryName(_file.Name)!);
    }

    /// <summary>Reads the file in a folder. Null if there is none, or if its run is over.</summary>
    /// <param name="folder">The folder of a run.</param>
    /// <param name="from">The number of seconds to leave out.</param>
    public static RunInProgress? Read(string folder, int from = 0)
    {
        string path = Path.Combine(folder, FileName);
        try
        {
            if (InputFile.LengthOf(path) is 0 or > ResultFile.BytesMax || !IsWritten(path))
                return null;
            using var file = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            string[] lines = file.ReadToEnd().Split('\n')[..^1]; // What follows the last line end is still being written.
            return lines is [] ? null : RunOf(lines, from);
        }
        catch (IOException)
        {
            return null; // The run has just ended, and its folder is gone.
        }
    }

    private static void RemoveIfAbandoned(DirectoryInfo folder)
    {
        string path = Path.Combine(folder.FullName, FileName);
        try
        {
            // A study that is just starting holds its file before it writes the first line.
            if (InputFile.LengthOf(path) == 0 || IsWritten(path))
                return;
            File.Delete(path);
            folder.Delete();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // Another study was faster, or the folder belongs to another user. This study does not need it gone.
        }
    }

    private static RunInProgress RunOf(string[] lines, int from)
    {
        JsonObject head = Parse(lines[0]);
        var run = new RunInProgress((string)head["scenario"]!, (double)head["loadSeconds"]!, []);
        if ((bool?)head["isStudy"] != true)
            return run with { Seconds = [.. lines.Skip(1 + from).Select(Parse)] };
        return run with
        {
            Study = lines.Length == 1 ? new StudyInProgress(0, [])
                : JsonSerializer.Deserialize<StudyInProgress>(lines[^1], JsonSerializerOptions.Web),
        };
    }

    private static JsonObject Parse(string line) => JsonNode.Parse(line)!.AsObject();

    private static bool IsWritten(string path)
    {
        try
        {
            using var alone = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.None);
            return false;
        }
        catch (IOException) when (File.Exists(path))
        {
            return true;
        }
    }

    private void Write(JsonObject line)
    {
        if (_isBroken)
            return;
        try
        {
            _file.Write(Encoding.UTF8.GetBytes(line.ToJsonString() + "\n"));
            _file.Flush();
        }
        catch (IOException)
        {
            _isBroken = true; // A full disk stops those who watch, not the run.
        }
    }
}

/// <summary>A live run or a capacity study that another process runs now.</summary>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="LoadSeconds">How long the load lasts, in seconds.</param>
/// <param name="Seconds">The figures of each second, as <see cref="IntervalStream"/> describes them.</param>
public sealed record RunInProgress(string Scenario, double LoadSeconds, IReadOnlyList<JsonObject> Seconds)
{
    /// <summary>The state of a capacity study, which has no seconds; null for a live run.</summary>
    public StudyInProgress? Study { get; init; }
}
