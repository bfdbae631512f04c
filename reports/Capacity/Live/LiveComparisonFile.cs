using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Comparison;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Live;

/// <summary>Reads comparisons of projection and measurement from the results of <c>run --live --compare</c>.</summary>
public static class LiveComparisonFile
{
    private const string Summary = "summary.json";
    private const int CoresMost = 1_000_000;
    private static readonly string Remedy = $"Give a result of `{ProgramName.Text} run FILE --live --compare`.";

    /// <summary>Reads the comparison of one result.</summary>
    /// <param name="path">The folder of a result, or its summary.json.</param>
    /// <exception cref="ResultFileException">The file is not the result of a run, the run was not live, or it has no
    /// projection.</exception>
    public static LiveComparison Read(string path)
    {
        var result = ResultFile.Read(path);
        if (result.Kind != ResultKind.Run)
            throw new ResultFileException(result.Path, "it is a capacity study, not the result of a live run.", Remedy);
        if (ResultFile.Text(result.Document["mode"]) is not "live")
            throw new ResultFileException(result.Path, "its run was not live, so nothing was measured.", Remedy);
        if (result.Document["projection"] is not JsonArray { Count: > 0 } projection)
            throw new ResultFileException(result.Path,
                "its live run was not compared: the field `projection` is missing or empty.", Remedy);
        ProjectedFigure[] figures = [.. projection.Select(f => Figure(f)
            ?? throw new ResultFileException(result.Path, "the field `projection` is not a list of figures with a `metric`.", Remedy))];
        return new LiveComparison(ResultFile.Text(result.Document["scenario"])!,
            DateOnly.FromDateTime(File.GetLastWriteTimeUtc(result.Path)), Machine(result.Document["environment"]), figures)
        {
            Pilot = (result.Document["projectionBasis"] as JsonObject)?["pilot"] is JsonValue pilot && pilot.TryGetValue(out bool used)
                ? used : null,
        };
    }

    /// <summary>Returns the newest comparison among the results in the given folders, each in its own subfolder; null when there is none.
    /// Simulated runs, runs without a comparison and other files are ignored.</summary>
    /// <param name="folders">Folders of results. Missing folders are ignored.</param>
    public static LiveComparison? Newest(IEnumerable<string> folders)
    {
        ArgumentNullException.ThrowIfNull(folders);
        return folders.Where(Directory.Exists).Select(Path.GetFullPath).Distinct(StringComparer.Ordinal).SelectMany(Results)
            .OrderByDescending(r => r.Written).ThenBy(r => r.File, StringComparer.Ordinal)
            .Select(r => Compared(r.File)).FirstOrDefault(c => c is not null);
    }

    /// <summary>Folders whose name starts with a dot are incomplete or contain no result.</summary>
    private static IEnumerable<(string File, DateTime Written)> Results(string folder)
    {
        var directories = new EnumerationOptions { IgnoreInaccessible = true };
        return Directory.EnumerateDirectories(folder, "*", directories).Where(d => !Path.GetFileName(d).StartsWith('.'))
            .Select(d => Path.Combine(d, Summary)).Where(File.Exists).Select(f => (f, File.GetLastWriteTimeUtc(f)));
    }

    private static LiveComparison? Compared(string file)
    {
        try
        {
            return Read(file);
        }
        catch (ResultFileException)
        {
            // Nobody named this file, and other programs write a summary.json, too.
            return null;
        }
    }

    private static ProjectedFigure? Figure(JsonNode? node) => node is JsonObject figure && ResultFile.Text(figure["metric"]) is { } metric
        ? new ProjectedFigure(metric, Number(figure["projected"]), Number(figure["low"]), Number(figure["high"]),
            Number(figure["measured"]))
        : null;

    private static MachineEnvironment Machine(JsonNode? environment) => environment is JsonObject machine
        ? new MachineEnvironment(ResultFile.Text(machine["os"]) ?? "", ResultFile.Text(machine["cpu"]) ?? "",
            (int)Math.Clamp(Number(machine["cores"]) ?? 0, 0, CoresMost), ResultFile.Text(machine["runtime"]) ?? "")
        : new MachineEnvironment("", "", 0, "");

    private static double? Number(JsonNode? node) =>
        node is JsonValue value && value.GetValueKind() == JsonValueKind.Number && value.GetValue<double>() is var number
            && double.IsFinite(number) ? number : null;
}
