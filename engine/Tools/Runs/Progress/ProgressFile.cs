using System.Text;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Runs.Progress;

/// <summary>Writes the seconds of a live run to a file among those of its nodes, so that other processes can watch the run.</summary>
public sealed class ProgressFile : IDisposable
{
    private const string FileName = "progress.jsonl";

    // The share mode tells readers whether this process still runs.
    private readonly FileStream _file;
    private readonly IntervalStream _seconds;
    private bool _isBroken;

    /// <summary>Creates the file.</summary>
    /// <param name="folder">The folder of the run.</param>
    /// <param name="experiment">What is run.</param>
    public ProgressFile(string folder, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        _file = new FileStream(Path.Combine(folder, FileName), FileMode.Create, FileAccess.Write, FileShare.Read);
        _seconds = new IntervalStream(Write);
        Write(new JsonObject { ["scenario"] = experiment.Name, ["loadSeconds"] = experiment.LoadTime.Seconds });
    }

    /// <summary>Adds what the run reports.</summary>
    public void Add(RunProgress progress) => _seconds.Add(progress);

    /// <summary>Deletes the file.</summary>
    public void Dispose()
    {
        _file.Dispose();
        File.Delete(_file.Name);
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
            return lines is [] ? null
                : new RunInProgress((string)Parse(lines[0])["scenario"]!, (double)Parse(lines[0])["loadSeconds"]!,
                    [.. lines.Skip(1 + from).Select(Parse)]);
        }
        catch (IOException)
        {
            return null; // The run has just ended, and its folder is gone.
        }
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

/// <summary>A live run that another process runs now.</summary>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="LoadSeconds">How long the load lasts, in seconds.</param>
/// <param name="Seconds">The figures of each second, as <see cref="IntervalStream"/> describes them.</param>
public sealed record RunInProgress(string Scenario, double LoadSeconds, IReadOnlyList<JsonObject> Seconds);
