using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Reports.Judgement;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Units;

namespace Aurigraph.History.Explorer.Results;

/// <summary>Finds results in a folder, and the files in them. Whatever is asked for, it reads nothing outside the folder.</summary>
/// <param name="folder">The folder. It must exist.</param>
internal sealed class ResultIndex(string folder)
{
    /// <summary>The name of the file in which a run or a study keeps its scenario.</summary>
    public const string ScenarioName = StudyTerms.ScenarioFileName;

    private const int DepthMax = 4;
    private const int ResultsMax = 20_000;
    private const long DocumentBytesMax = 100_000_000;

    private static readonly string[] Documents = ["summary.json", "capacity.json", "sweep.json"];

    private static readonly EnumerationOptions OwnFolders = new()
    {
        AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
    };

    private readonly string _root = Path.GetFullPath(folder);

    // Summaries are large, and their folders are replaced as a whole, so the time of a file identifies its content.
    private readonly ConcurrentDictionary<(string Path, DateTime Written), ListedResult?> _read = new();

    /// <summary>Lists the results, the newest first. Files that are no results are left out.</summary>
    public IReadOnlyList<ListedResult> List() =>
        [.. Find(_root, 0).Take(ResultsMax).Select(Read).OfType<ListedResult>().Select(WithScenario).OrderByDescending(r => r.Written)];

    /// <summary>Returns the full path of a file in the folder. Null if there is none, or if the path leads outside or through
    /// links. Empty files count as missing, because pipes and devices look like them.</summary>
    /// <param name="path">The path, relative to the folder, with forward slashes.</param>
    public string? Locate(string path)
    {
        string[] parts = path.Split('/');
        if (!parts.All(IsName))
            return null;
        string full = _root;
        foreach (string part in parts)
        {
            full = Path.Combine(full, part);
            FileSystemInfo info = Directory.Exists(full) ? new DirectoryInfo(full) : new FileInfo(full);
            if (!info.Exists || info.LinkTarget is not null)
                return null;
        }
        return IsRegular(full) ? full : null;
    }

    /// <summary>Returns the ID of the result in a folder.</summary>
    public string IdOf(string resultFolder) => Path.GetRelativePath(_root, resultFolder).Replace('\\', '/');

    private static bool IsRegular(string path) => new FileInfo(path) is { Exists: true, LinkTarget: null, Length: > 0 };

    private static bool IsName(string part) =>
        part.Length > 0 && part[0] != '.' && !part.Contains('\\', StringComparison.Ordinal)
        && !part.AsSpan().ContainsAny(Path.GetInvalidFileNameChars());

    private static IEnumerable<string> Find(string folder, int depth)
    {
        if (Documents.Select(d => Path.Combine(folder, d)).FirstOrDefault(IsRegular) is { } document)
        {
            yield return document;
            yield break;
        }
        if (depth == DepthMax)
            yield break;
        string[] inside;
        try
        {
            inside = Directory.GetDirectories(folder, "*", OwnFolders);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            yield break; // Results are replaced while others run.
        }
        foreach (string found in inside.SelectMany(d => Find(d, depth + 1)))
            yield return found;
    }

    /// <summary>A study adds its scenario a moment after its report, so this is not remembered with the figures.</summary>
    private ListedResult WithScenario(ListedResult result)
    {
        string path = result.Id == "." ? ScenarioName : $"{result.Id}/{ScenarioName}";
        return result.Kind == "sweep" || Locate(path) is null ? result : result with { ScenarioFile = path };
    }

    private ListedResult? Read(string path)
    {
        if (_read.Count > 2 * ResultsMax)
            _read.Clear(); // Most entries belong to results that were replaced.
        DateTime written = File.GetLastWriteTimeUtc(path);
        return _read.GetOrAdd((path, written), _ =>
        {
            try
            {
                using var document = JsonDocument.Parse(InputFile.ReadBytes(path, DocumentBytesMax));
                return Of(document.RootElement, path, new DateTimeOffset(written));
            }
            catch (Exception wrong) when (wrong is JsonException or IOException or UnauthorizedAccessException
                or InvalidOperationException or KeyNotFoundException or FormatException or ArgumentException)
            {
                return null;
            }
        });
    }

    private ListedResult Of(JsonElement root, string path, DateTimeOffset written)
    {
        string inside = Path.GetDirectoryName(path)!;
        string id = IdOf(inside);
        string? report = new[] { "report.html", "capacity.html" }.FirstOrDefault(r => File.Exists(Path.Combine(inside, r)));
        string version = Text(root, "version") ?? "";
        string? reportPath = report is null ? null : id == "." ? report : $"{id}/{report}";
        if (Path.GetFileName(path) == "sweep.json")
            return new ListedResult(id, "sweep", Text(root, "name") ?? "", written, version, reportPath);
        bool isPartial = root.TryGetProperty("partial", out JsonElement partial) && partial.GetBoolean();
        if (root.TryGetProperty("scenarios", out JsonElement scenarios))
        {
            string names = string.Join(", ", scenarios.EnumerateArray().Concat(Items(root, "unfinished")).Select(s => Text(s, "scenario")));
            return new ListedResult(id, "capacity", names, written, version, reportPath)
            {
                Partial = isPartial,
                Study = StudyFinding.Of(JsonObject.Create(root)!),
            };
        }
        JsonElement throughput = root.GetProperty("throughput"), finality = root.GetProperty("finality");
        var shortfall = Shortfall.Of(JsonObject.Create(root)!);
        return new ListedResult(id, "run", Text(root, "scenario") ?? "", written, version, reportPath)
        {
            Mode = Text(root, "mode"),
            Seed = root.TryGetProperty("seed", out JsonElement seed) ? seed.GetUInt64() : null,
            Partial = isPartial,
            OfferedTps = Number(throughput, "offeredTps"),
            CommittedTps = Number(throughput, "committedTps"),
            FinalityP95 = Number(finality, "p95"),
            IsFinalityAtLeast = Items(finality, "isAtLeast").Any(p => p.GetString() == "p95"),
            FinalShare = Number(throughput, "submitted") is > 0 and { } submitted ? Number(throughput, "final") / submitted : null,
            Shortfall = shortfall?.Word,
            Cause = shortfall?.Cause,
            Lost = (long?)Number(throughput, "lost"),
            Violations = root.TryGetProperty("safety", out JsonElement safety) ? Items(safety, "violations").Count() : 0,
            FailedThresholds = Items(root, "thresholds").Count(IsFailed),
        };
    }

    private static bool IsFailed(JsonElement threshold) =>
        threshold.TryGetProperty("passed", out JsonElement passed) && passed.ValueKind == JsonValueKind.False;

    private static string? Text(JsonElement of, string name) =>
        of.TryGetProperty(name, out JsonElement value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    private static double? Number(JsonElement of, string name) =>
        of.TryGetProperty(name, out JsonElement value) && value.ValueKind == JsonValueKind.Number ? value.GetDouble() : null;

    private static IEnumerable<JsonElement> Items(JsonElement of, string name) =>
        of.TryGetProperty(name, out JsonElement value) && value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : [];
}
