using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>Writes and reads errors.json, the summary of a ledger of live runs. The program contains that of its own ledger.</summary>
public static class ErrorLedgerFile
{
    /// <summary>Name of the file.</summary>
    public const string Name = "errors.json";

    /// <summary>Rounding makes the text the same on every machine.</summary>
    private const int Decimals = 4;

    /// <summary>The text of the file.</summary>
    public static string Text(ErrorLedger ledger) => JsonText.Of(new JsonObject
    {
        ["schema"] = "aurigraph.sim/errors/1",
        ["designs"] = ledger.Designs,
        ["range"] = ledger.Range is { } range ? new JsonObject { ["least"] = Of(range.Least), ["most"] = Of(range.Most) } : null,
        ["metrics"] = new JsonArray([.. ledger.Metrics.Select(m => Of(m with { Errors = [.. m.Errors.Select(Rounded)] }))]),
    });

    /// <summary>Reads a text that <see cref="Text"/> wrote.</summary>
    public static ErrorLedger Read(string text)
    {
        JsonNode file = JsonNode.Parse(text)!;
        return new ErrorLedger((int)file["designs"]!,
            [.. file["metrics"]!.AsArray().Select(m => new MetricError(
                LedgerMetric.All.Single(known => known.Path == (string)m!["metric"]!),
                [.. m!["errors"]!.AsArray().Select(e => (double)e!)],
                m["workShares"]?.AsArray().Select((share, row) => new FinalityWork((double)share!, (bool?)m["nearLimit"]?[row] ?? false))
                    .ToList())
            {
                Singles = m["singles"]?.AsArray().Select(single => (bool)single!).ToList(),
            })],
            file["range"] is { } range ? new ValidatedRange(Size(range["least"]!), Size(range["most"]!)) : null);
    }

    internal static ErrorLedger ReadEmbedded(string folder)
    {
        using var reader = new StreamReader(typeof(ErrorLedgerFile).Assembly.GetManifestResourceStream($"{folder}.{Name}")!);
        return Read(reader.ReadToEnd());
    }

    private static JsonObject Of(MetricError error)
    {
        JsonObject metric = new()
        {
            ["metric"] = error.Metric.Path,
            ["meanAbsolute"] = Rounded(error.MeanAbsolute),
            ["bias"] = Rounded(error.Bias),
            ["worst"] = error.Worst,
            ["measuredOverProjected"] = Of(error.Factors),
            ["errors"] = new JsonArray([.. error.Errors.Select(e => JsonValue.Create(e))]),
        };
        if (error.Works is { } works)
        {
            metric["workShares"] = new JsonArray([.. works.Select(work => JsonValue.Create(work.Share))]);
            metric["nearLimit"] = new JsonArray([.. works.Select(work => JsonValue.Create(work.IsNearLimit))]);
        }
        if (error.Singles is { } singles)
            metric["singles"] = new JsonArray([.. singles.Select(single => JsonValue.Create(single))]);
        return metric;
    }

    private static JsonObject? Of(ErrorFactors? factors) =>
        factors is null ? null : new JsonObject { ["p5"] = Rounded(factors.Low), ["p95"] = Rounded(factors.High) };

    private static JsonObject Of(DesignSize size) =>
        new() { ["nodes"] = size.Nodes, ["tps"] = Rounded(size.Tps), ["transactionsPerBatch"] = Rounded(size.BatchTransactions) };

    private static DesignSize Size(JsonNode size) =>
        new((double)size["nodes"]!, (double)size["tps"]!, (double)size["transactionsPerBatch"]!);

    private static double Rounded(double value) => Math.Round(value, Decimals);
}
