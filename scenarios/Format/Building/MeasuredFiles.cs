using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Traces;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Replaces references to files with measurements by their content, so that a resolved scenario is self-contained.</summary>
internal static class MeasuredFiles
{
    /// <summary>The rates of a trace for a load of some length; null on errors.</summary>
    public static SteppedLoad? ReadTrace(KeyValues group, Duration loadTime, ReadContext context)
    {
        TableSource source = SourceOf(group, WorkloadKeys.Trace, TableKeys.LoadColumn, context);
        SteppedLoad? load = Read(group, WorkloadKeys.Trace, context, text => LoadTrace.Read(text, source,
            group.TryGet(TableKeys.Values, out LoadValues values) ? values : null,
            group.TryGet(TableKeys.IsDayFirst, out bool isDayFirst) ? isDayFirst : null, group.GetOr(TableKeys.Sum, false)))?.For(loadTime);
        if (load is not null)
            context.Tables.Add(load.Reading);
        return load;
    }

    /// <summary>Replaces the file of an empirical distribution by its samples.</summary>
    public static void ReadSamples(KeyValues distribution, ReadContext context)
    {
        Key key = LatencyKeys.File;
        LatencySource source = LatenciesOf(distribution, key, context);
        HistogramForm? form = distribution.TryGet(TableKeys.Histogram, out HistogramForm stated) ? stated : null;
        string? counts = distribution.GetOr(TableKeys.Counts, null);
        if (Read(distribution, key, context, text => LatencySamples.Read(text, source, form, counts)) is not { } read)
            return;
        context.Tables.Add(read.Reading);
        var reference = (ScalarNode)distribution.At(key);
        string path = distribution.PathOf(key);
        foreach (Key used in TableKeys.OfSamples.Append(key))
            distribution.Remove(used);
        distribution.Set(LatencyKeys.Samples,
            (IReadOnlyList<ListItem<Duration>>)[.. read.Samples.Select(s => new ListItem<Duration>(s, reference, path))], reference);
    }

    /// <summary>The links in the latency matrix of a network, one per direction. Loss and bandwidth come from the default link.</summary>
    public static IReadOnlyList<ListItem<KeyValues>> ReadMatrix(KeyValues network, Either<string> matrix, ReadContext context)
    {
        KeyValues values = matrix.Group ?? network;
        Key key = matrix.Group is null ? NetworkKeys.LatencyMatrix : NetworkKeys.LatencyFile;
        string path = values.PathOf(key);
        var reference = (ScalarNode)values.At(key);
        LatencySource source = matrix.Group is null
            ? new LatencySource(new TableSource(reference.Text, $"{path}: {{ file: {reference.Text} }}", context.Warnings))
            : LatenciesOf(values, key, context);
        if (Read(values, key, context, text => MeasuredLatencies.Read(text, source)) is not { } measured)
            return [];
        context.Tables.Add(measured.Reading with { IsBetweenRegions = true });
        List<ListItem<KeyValues>> links = [];
        foreach (MeasuredLink rule in measured.Links)
        {
            foreach (string place in new[] { rule.From, rule.To }.Where(p => !TextShape.IsName(p)))
                context.Errors.Add(reference, path, $"`{ScalarNode.Shorten(place)}` in the file is not {TextShape.Region.Expected}");
            KeyValues link = new(NetworkKeys.Link, reference, path);
            link.Set(NetworkKeys.From, rule.From, reference);
            link.Set(NetworkKeys.To, rule.To, reference);
            link.Set(NetworkKeys.OneWay, true, null);
            link.Set(NetworkKeys.Latency, new Either<Duration>(rule.Latency, null), reference);
            links.Add(new ListItem<KeyValues>(link, reference, path));
        }
        return links;
    }

    private static TableSource SourceOf(KeyValues group, Key file, Key<string> column, ReadContext context) =>
        new(((ScalarNode)group.At(file)).Text, group.Path, context.Warnings)
        {
            Column = group.GetOr(column, null),
            DecimalMark = group.TryGet(TableKeys.DecimalMark, out char mark) ? mark : null,
        };

    private static LatencySource LatenciesOf(KeyValues group, Key file, ReadContext context) =>
        new(SourceOf(group, file, TableKeys.LatencyColumn, context), group.GetOr(TableKeys.LatencyUnit, null),
            group.TryGet(TableKeys.AreRoundTrips, out bool areRoundTrips) ? areRoundTrips : null);

    /// <summary>Reads and parses a file, unless it is known. Returns null on errors, which are added with their place in the
    /// file.</summary>
    private static T? Read<T>(KeyValues values, Key key, ReadContext context, Func<string, T> parse)
        where T : class
    {
        // A matrix that is only named has no options, so the other keys of its network do not affect it.
        SourceNode stated = key == NetworkKeys.LatencyMatrix ? values.At(key) : values.Node;
        return context.Known is { } known
            ? known.ContentOf(stated, key, () => Parse(values, key, context, parse)) : Parse(values, key, context, parse);
    }

    private static T? Parse<T>(KeyValues values, Key key, ReadContext context, Func<string, T> parse)
        where T : class
    {
        if (context.Parts.ReadBeside((ScalarNode)values.At(key), values.PathOf(key), context.Errors, out SourceFile? file) is not { } text)
            return null;
        try
        {
            return parse(text);
        }
        catch (TableException e)
        {
            foreach (TableError error in e.Errors)
                context.Errors.Add(file!, error.Line, error.Column, values.PathOf(key), error.Message);
            return null;
        }
    }
}
