using Aurigraph.Reports.Output;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Calibration.CostTables;

/// <summary>The output file of a cost table. It is checked before the measurements, which take minutes.</summary>
public sealed class CostTableTarget
{
    private CostTableTarget(string path) => Path = path;

    /// <summary>Path as the user named it.</summary>
    public string Path { get; }

    /// <summary>Path as a scenario in the current folder must write it.</summary>
    public string AsPart => Path.Contains('/', StringComparison.Ordinal) || IsYaml ? Path : $"./{Path}";

    /// <summary>Name of the table: the name of the file, with other characters replaced by hyphens.</summary>
    public string TableName
    {
        get
        {
            string file = System.IO.Path.GetFileNameWithoutExtension(Path).ToLowerInvariant();
            string name = new([.. file.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')]);
            return name.Trim('-').Length is > 0 and <= 100 ? name.Trim('-') : CalibratedTable.DefaultName;
        }
    }

    private bool IsYaml => System.IO.Path.GetExtension(Path).ToLowerInvariant() is ".yaml" or ".yml";

    /// <summary>Checks that a file can be written, and that it is new or already holds a cost table.</summary>
    /// <exception cref="CostTableTargetException">The file cannot be written, or holds something else.</exception>
    public static CostTableTarget Checked(string path)
    {
        if (string.IsNullOrWhiteSpace(path))
            throw new CostTableTargetException("--out: the name of a file was expected and an empty one was given; " +
                "name one such as `costs.yaml`.");
        if (Directory.Exists(path))
            throw new CostTableTargetException($"--out {path}: this is a folder; name a file, " +
                $"such as `{System.IO.Path.Combine(path, "costs.yaml")}`.");
        if (File.Exists(path) && !CostTableFile.TryRead(System.IO.Path.GetFullPath(path), out _, out IReadOnlyList<ScenarioError> errors))
            throw new CostTableTargetException($"--out {path}: the file exists and is not a cost table ({errors[0]}). " +
                "It was not changed. Name another file, or delete this one first.");
        Guard($"--out {path}", () => AtomicFile.EnsureWritable(path));
        return new CostTableTarget(path);
    }

    /// <summary>Checks that a folder exists and can be written to.</summary>
    /// <exception cref="CostTableTargetException">It does not exist or cannot be written to.</exception>
    public static void EnsureFolder(string folder)
    {
        if (!Directory.Exists(folder))
            throw new CostTableTargetException($"--dir {folder}: there is no such folder; name an existing one on the disk to measure.");
        Guard($"--dir {folder}", () => AtomicFile.EnsureWritable(System.IO.Path.Combine(folder, "aurigraph-calibrate")));
    }

    /// <summary>Writes the table. An existing table is replaced atomically.</summary>
    /// <exception cref="CostTableTargetException">The file cannot be written.</exception>
    public void Write(string text) => Guard($"--out {Path}", () => AtomicFile.Replace(Path, text));

    private static void Guard(string what, Action act)
    {
        try
        {
            act();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw new CostTableTargetException($"{what}: it cannot be written ({problem.Message.TrimEnd('.')}); " +
                "name a location that can be written to.");
        }
    }
}
