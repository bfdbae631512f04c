using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>Reads a result from disk: the summary of a run or the document of a capacity study. It checks the structure, so that later code
/// can rely on it.</summary>
public sealed class ResultFile
{
    /// <summary>Largest accepted file. Results of thousands of nodes have a few megabytes.</summary>
    public const long BytesMax = 256_000_000;

    /// <summary>Most values, counted by their commas. Each takes memory, however short it is.</summary>
    private const int ValuesMax = 20_000_000;

    private const int DepthMax = 64;

    private static readonly string Remedy =
        $"Give a folder that `{ProgramName.Text} run` or `{ProgramName.Text} capacity` wrote, or the summary.json or capacity.json in it.";

    private ResultFile(string path, string name, ResultKind kind, JsonObject document) =>
        (Path, Name, Kind, Document) = (path, name, kind, document);

    /// <summary>Path of the file.</summary>
    public string Path { get; }

    /// <summary>Name of the folder that contains the file; shown to readers.</summary>
    public string Name { get; }

    /// <summary>Whether the result is that of a run or of a capacity study.</summary>
    public ResultKind Kind { get; }

    /// <summary>Other runs of the same program and scenario; their spread is the noise.</summary>
    public IReadOnlyList<ResultFile> Repeats { get; private init; } = [];

    internal JsonObject Document { get; }

    /// <summary>The caveats that were stored with the result.</summary>
    public Caveats Caveats => Caveats.In(Document);

    /// <summary>Returns this result with <see cref="Repeats"/>.</summary>
    public ResultFile WithRepeats(IReadOnlyList<ResultFile> repeats) => new(Path, Name, Kind, Document) { Repeats = repeats };

    /// <summary>Reads a result.</summary>
    /// <param name="path">The folder of a result, the JSON file in it, or a folder that contains one such folder.</param>
    /// <exception cref="ResultFileException">The file is missing, unreadable, not JSON, has another schema, or lacks required
    /// fields.</exception>
    public static ResultFile Read(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        string file = Find(path);
        if (InputFile.LengthOf(file) == 0)
            throw new ResultFileException(file, "it is empty or not a regular file.", Remedy);
        string folder = Directory.Exists(path) ? new DirectoryInfo(path).Name : new FileInfo(path).Directory!.Name;
        return Check(file, folder.Length > 0 ? folder : "result", Parse(path, file));
    }

    /// <summary>Reads a result that does not come from a file.</summary>
    /// <param name="source">Where it comes from; shown to readers.</param>
    /// <param name="name">Its name; shown to readers.</param>
    /// <param name="text">The JSON document.</param>
    /// <exception cref="ResultFileException">The text is not JSON, has another schema, or lacks required fields.</exception>
    public static ResultFile Of(string source, string name, string text) => Check(source, name, Parse(source, source, () => text));

    /// <summary>Returns a figure in the unit of the document; null if it was not measured, or if the result does not have it.</summary>
    /// <param name="metric">The name of a metric of runs, or the path of one of capacity studies.</param>
    /// <param name="scenario">The scenario of a capacity study; ignored for runs.</param>
    public double? Figure(string metric, string scenario)
    {
        if (Kind == ResultKind.Run)
            return MetricLookup.Find(Document, metric).Actual;
        return ((JsonArray)Document["scenarios"]!).OfType<JsonObject>().FirstOrDefault(s => Text(s["scenario"]) == scenario) is { } found
            ? MetricLookup.At(found, metric).Actual : null;
    }

    /// <summary>Whether a figure of a run is only a lower bound.</summary>
    public bool IsAtLeast(string metric) => MetricLookup.Find(Document, metric).IsAtLeast;

    /// <summary>The text of a node; null when it is not a string.</summary>
    internal static string? Text(JsonNode? node) => node is JsonValue value && value.GetValueKind() == JsonValueKind.String
        ? value.GetValue<string>() : null;

    private static ResultFile Check(string file, string name, JsonObject document)
    {
        string? schema = Text(document["schema"]);
        ResultKind kind = schema switch
        {
            SummaryDocument.Schema => ResultKind.Run,
            CapacityDocument.Schema => ResultKind.Capacity,
            null => throw new ResultFileException(file, "it has no field `schema`, so it is not a result.", Remedy),
            _ => throw new ResultFileException(file,
                $"its schema is {PrintableText.Short(schema, 60)}; "
                + $"{SummaryDocument.Schema} or {CapacityDocument.Schema} was expected.", Remedy),
        };
        string? error = kind == ResultKind.Run ? RunError(document) : CapacityError(document);
        if (error is not null)
            throw new ResultFileException(file, $"{error}.", "Run the scenario again to recreate it.");
        return new ResultFile(file, name, kind, document);
    }

    private static string Find(string path)
    {
        if (!Directory.Exists(path))
            return File.Exists(path) ? path : throw new ResultFileException(path, "there is no such file or folder.", Remedy);
        if (In(path) is { } file)
            return file;

        // `run --out DIR` writes DIR/NAME. Folders whose name starts with a dot are still being written.
        string[] below = [.. Directory.EnumerateDirectories(path)
            .Where(d => !System.IO.Path.GetFileName(d).StartsWith('.') && In(d) is not null).Order(StringComparer.Ordinal)];
        return below switch
        {
            [] => throw new ResultFileException(path, "the folder contains neither summary.json nor capacity.json.", Remedy),
            [var only] => In(only)!,
            _ => throw new ResultFileException(path, $"the folder contains {below.Length} results.", $"Name one, such as {below[0]}."),
        };
    }

    private static string? In(string folder) =>
        new[] { "summary.json", "capacity.json" }.Select(n => System.IO.Path.Combine(folder, n)).FirstOrDefault(File.Exists);

    private static JsonObject Parse(string path, string file) => Parse(path, file, () => InputFile.ReadText(file, BytesMax));

    private static JsonObject Parse(string path, string file, Func<string> read)
    {
        try
        {
            byte[] bytes = Encoding.UTF8.GetBytes(read());
            if (Flaw(bytes) is { } flaw)
                throw new ResultFileException(file, flaw, Remedy);
            var root = JsonNode.Parse(bytes, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false });
            return root as JsonObject ?? throw new ResultFileException(file, "it is JSON, but not an object.", Remedy);
        }
        catch (JsonException e)
        {
            throw new ResultFileException($"{file}:{e.LineNumber + 1}:{e.BytePositionInLine + 1}", "it is not JSON.", Remedy, e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ResultFileException(path, $"it cannot be read: {e.Message.TrimEnd('.')}.", Remedy, e);
        }
    }

    /// <summary>Checks the limits before a tree takes memory, and the texts, which the tree decodes only when they are used.</summary>
    private static string? Flaw(ReadOnlySpan<byte> json)
    {
        if (json.Count((byte)',') > ValuesMax)
            return $"it has more than {ValuesMax} values.";
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = DepthMax + 1 });
        try
        {
            while (reader.Read())
            {
                if (reader.CurrentDepth >= DepthMax)
                    return $"it is nested more than {DepthMax} deep.";
                if (reader.ValueIsEscaped)
                    _ = reader.GetString();
            }
            return null;
        }
        catch (InvalidOperationException)
        {
            return "a text in it has half of a character, such as `\\ud800`.";
        }
    }

    private static string? RunError(JsonObject document)
    {
        if (Text(document["scenario"]) is null)
            return "the field `scenario` is not a text";
        foreach (string part in new[] { "throughput", "finality", "bottleneck" })
        {
            if (document[part] is not JsonObject)
                return $"the field `{part}` is not an object";
        }
        foreach (string part in new[] { "nodes", "containers" })
        {
            if (document[part] is not JsonArray items || items.Any(i => i is not JsonObject item || Text(item["id"]) is null))
                return $"the field `{part}` is not a list of objects with an `id`";
        }
        return null;
    }

    private static string? CapacityError(JsonObject document)
    {
        if (document["scenarios"] is not JsonArray scenarios || scenarios.Any(s => s is not JsonObject item
            || Text(item["scenario"]) is null))
            return "the field `scenarios` is not a list of objects with a `scenario`";
        List<string> names = [.. scenarios.Select(s => Text(s!["scenario"])!)];
        return names.Distinct(StringComparer.Ordinal).Count() < names.Count ? "a scenario is listed twice" : null;
    }
}
