using System.Text.Json;
using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>Reads and writes the answers of a server as one JSON file.</summary>
internal static class ExportedAnswers
{
    /// <summary>Name and version of the format.</summary>
    public const string Format = "aurigraph.sim/metrics/1";

    private const string Remedy = "Make an export with --export, or as docs/reference/formats.md#exports shows.";
    private const long BytesMax = 300_000_000;
    private const int StepsMax = 1_000;

    /// <summary>Reads a range of an export. Times are seconds since 1970; null for its ends. Fine steps are joined.</summary>
    /// <exception cref="MonitoringException">The file is no export for the mapping, or has no data in the range.</exception>
    public static AnswerSet Read(string file, MetricMapping mapping, double? from, double? to)
    {
        Dictionary<string, RangeAnswer?> saved = Load(file);
        string times = AnswerSet.ScrapeTimes(mapping), counts = AnswerSet.ScrapeCounts(mapping);
        SelectNodes(saved, mapping);
        Dictionary<string, RangeAnswer> answers = [];
        foreach (string query in AnswerSet.FigureQueries(mapping).Prepend(counts).Prepend(times))
        {
            if (saved.GetValueOrDefault(query) is { } answer)
            {
                answers[query] = answer.Problem is not { } problem ? answer
                    : throw new MonitoringException(PrintableText.Of($"{file}: the query `{query}` {PrintableText.Short(problem, 600)}"));
            }
            if ((query == times || query == counts) && answers.GetValueOrDefault(query)?.Series.Any() != true)
            {
                throw new MonitoringException($"{file}: the query `{query}` has no series. Give the --mapping that the export was made "
                    + $"with, which does not seem to be `{mapping.Name}`, and select only by labels that it has. {Remedy}");
            }
        }
        TimeGrid all = GridOf(file, times, answers);
        double first = Math.Max(0, Math.Ceiling(((from ?? 0) - all.Start) / all.Step));
        double steps = Math.Min(all.Count - 1, Math.Floor(((to ?? MomentText.Latest) - all.Start) / all.Step)) - first;
        double interval = TimeGrid.ScrapeInterval(answers[counts].Series) ?? all.Step;
        double joined = steps <= StepsMax && all.Step >= 1.8 * interval ? 1
            : Math.Ceiling(TimeGrid.StepFor(steps * all.Step, interval) / all.Step);
        return steps / joined >= 2 ? new AnswerSet(new TimeGrid(all[(int)first], all.Step * joined, (int)(steps / joined) + 1), answers, [])
            : throw new MonitoringException($"{file}: the query `{times}` has too few values in the range. The export reaches {all}: "
                + "give --from and --to within that, or export a longer range.");
    }

    /// <summary>Checks before any query that an export can be written, and replaces none of the inputs.</summary>
    /// <exception cref="MonitoringException">It cannot, or it would.</exception>
    public static void CheckTarget(string file, IEnumerable<string?> inputs)
    {
        if (string.IsNullOrWhiteSpace(file) || Directory.Exists(file) || !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(file))))
            throw new MonitoringException($"--export: `{file}` cannot be written. Name a file in a folder that exists.");
        if (inputs.Any(input => File.Exists(input) && Path.GetFullPath(input) == Path.GetFullPath(file)))
            throw new MonitoringException($"--export: `{file}` is an input of this command. Name another file.");
    }

    /// <summary>Writes the answers. They hold neither the address nor credentials.</summary>
    /// <exception cref="MonitoringException">The file cannot be written.</exception>
    public static void Write(string file, AnswerSet answers)
    {
        try
        {
            using FileStream stream = File.Create(file);
            Document document = new(Format, answers.ByQuery.ToDictionary(a => a.Key, RangeAnswer? (a) => a.Value));
            JsonSerializer.Serialize(stream, document, RangeAnswer.Json);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new MonitoringException($"--export: `{file}` cannot be written: {e.Message.TrimEnd('.')}. Name another file.");
        }
    }

    /// <summary>Does for the scrapes what a server would do, so that a mapping can choose among the nodes of a wider export.</summary>
    private static void SelectNodes(Dictionary<string, RangeAnswer?> saved, MetricMapping mapping)
    {
        NodeSelector selector = new(mapping.Nodes);
        MetricMapping? exported = saved.Keys.Where(query => query.EndsWith(')'))
            .Select(query => mapping with { Nodes = query.Split('(', 2)[^1][..^1] }).Prepend(mapping)
            .FirstOrDefault(wider => saved.ContainsKey(AnswerSet.ScrapeTimes(wider)) && selector.IsWithin(new NodeSelector(wider.Nodes)));
        if (exported is null)
            return;
        Func<MetricMapping, string>[] queries = [AnswerSet.ScrapeTimes, AnswerSet.ScrapeCounts];
        foreach (Func<MetricMapping, string> query in queries)
        {
            RangeAnswer? answer = saved.GetValueOrDefault(query(exported));
            saved[query(mapping)] =
                answer?.Data is { } data ? answer with { Data = data with { Result = [.. selector.Among(answer.Series)] } } : answer;
        }
    }

    private static Dictionary<string, RangeAnswer?> Load(string file)
    {
        if (!File.Exists(file))
        {
            // What stands before an @ may be a password.
            throw new MonitoringException($"--prometheus: `{file[(file.LastIndexOf('@') + 1)..]}` is neither an address nor a file. Give "
                + "an address that starts with http:// or https://, or the path of an export.");
        }
        try
        {
            if (InputFile.LengthOf(file) is 0 or > BytesMax)
                throw new MonitoringException($"{file}: the file is empty, or longer than {BytesMax / 1_000_000} MB. {Remedy}");
            using FileStream stream = File.OpenRead(file);
            return JsonSerializer.Deserialize<Document>(stream, RangeAnswer.Json) is { Schema: Format, Answers: { } answers } ? answers
                : throw new MonitoringException($"{file}: this is no export with `\"schema\": \"{Format}\"` and `answers`. {Remedy}");
        }
        catch (JsonException e)
        {
            throw new MonitoringException(
                $"{file}:{e.LineNumber + 1}:{e.BytePositionInLine + 1}: this is not the JSON of an export, or it is cut off. {Remedy}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new MonitoringException($"{file}: the file cannot be read: {e.Message.TrimEnd('.')}. Check its permissions.");
        }
    }

    /// <summary>The times of the queries, which must be the same for all.</summary>
    private static TimeGrid GridOf(string file, string times, Dictionary<string, RangeAnswer> answers)
    {
        double step = StepOf(answers[times]);
        double start = answers[times].Series.Min(s => s.Values[0].Time), end = answers[times].Series.Max(s => s.Values[^1].Time);
        if (!(step >= 0.1 && (end - start) / step is >= 1 and < 1e7))
            throw new MonitoringException($"{file}: the query `{times}` has no values at regular steps. {Remedy}");
        foreach ((string query, RangeAnswer answer) in answers)
        {
            if (answer.Series.SelectMany(s => s.Values).Any(p => Math.Abs(Math.IEEERemainder(p.Time - start, step)) > 0.002))
            {
                throw new MonitoringException($"{file}: the query `{query}` has values at other times than `{times}`. Export all "
                    + "queries with the same start, end and step.");
            }
        }
        return new TimeGrid(start, step, (int)Math.Round((end - start) / step) + 1);
    }

    private static double StepOf(RangeAnswer answer) => Math.Round(
        answer.Series.SelectMany(s => s.Values.Zip(s.Values.Skip(1), (a, b) => b.Time - a.Time)).DefaultIfEmpty(0).Min(), 3);

    private sealed record Document(string? Schema, Dictionary<string, RangeAnswer?>? Answers);
}
