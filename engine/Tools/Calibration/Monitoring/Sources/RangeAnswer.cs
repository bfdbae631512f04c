using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>The body with which Prometheus answers a range query.</summary>
internal sealed record RangeAnswer
{
    /// <summary>How answers are read and written.</summary>
    public static JsonSerializerOptions Json { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        RespectNullableAnnotations = true,
        Converters = { new PointConverter() },
    };

    public string? Status { get; init; }

    public string? Error { get; init; }

    public string? ErrorType { get; init; }

    /// <summary>Set by servers that answer although a part of their storage does not.</summary>
    public bool IsPartial { get; init; }

    public IReadOnlyList<string?>? Warnings { get; init; }

    public IReadOnlyList<string?>? Infos { get; init; }

    public RangeData? Data { get; init; }

    /// <summary>The series that have values.</summary>
    [JsonIgnore]
    public IEnumerable<RangeSeries> Series => (Data?.Result ?? []).OfType<RangeSeries>().Where(s => s.Values.Length > 0);

    /// <summary>Why the answer cannot be used, with the remedy; null if it can.</summary>
    [JsonIgnore]
    public string? Problem => this switch
    {
        { Status: "error", ErrorType: "bad_data" } => $"was refused: {Error}. Correct the query in the mapping.",
        { Status: "error" } => $"failed: {Error}. Try a shorter range with --from and --to, or a query with fewer series.",
        { Status: not "success" } or { Data: null or { ResultType: not "matrix" } } =>
            "has an answer that is not one of /api/v1/query_range. Check that it comes from Prometheus.",
        { IsPartial: true } => "has only a partial answer, because a part of the storage is down. Try again when it is back.",
        _ => null,
    };

    private sealed class PointConverter : JsonConverter<RangePoint>
    {
        public override RangePoint Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType != JsonTokenType.StartArray || !reader.Read() || reader.TokenType != JsonTokenType.Number
                || !reader.TryGetDouble(out double time) || time is not (>= 0 and <= MomentText.Latest)
                || !reader.Read() || reader.TokenType != JsonTokenType.String)
                throw new JsonException();
            if (!double.TryParse(reader.ValueSpan, NumberStyles.Float, CultureInfo.InvariantCulture, out double value))
                value = reader.GetString() is "+Inf" or "-Inf" or "Inf" ? double.NaN : throw new JsonException();
            return reader.Read() && reader.TokenType == JsonTokenType.EndArray
                ? new RangePoint(time, double.IsFinite(value) ? value : double.NaN) : throw new JsonException();
        }

        public override void Write(Utf8JsonWriter writer, RangePoint value, JsonSerializerOptions options)
        {
            writer.WriteStartArray();
            writer.WriteNumberValue(value.Time);
            writer.WriteStringValue(value.Value.ToString("R", CultureInfo.InvariantCulture));
            writer.WriteEndArray();
        }
    }
}

/// <summary>The data of an answer.</summary>
internal sealed record RangeData(string? ResultType, IReadOnlyList<RangeSeries?>? Result);

/// <summary>One series: its labels and its values.</summary>
internal sealed record RangeSeries
{
    public Dictionary<string, string?> Metric { get; init; } = [];

    public RangePoint[] Values { get; init; } = [];

    /// <summary>The labels that all series of one node share. See <see cref="AnswerSet.OfNodes"/>.</summary>
    [JsonIgnore]
    public (string Job, string Instance, string Node) Target => (Label("job"), Label("instance"), Label("node"));

    /// <summary>The value of a label; empty if there is none.</summary>
    public string Label(string name) => Metric.GetValueOrDefault(name) ?? "";
}

/// <summary>A value at a time in seconds since 1970. It is NaN if it is not finite.</summary>
internal readonly record struct RangePoint(double Time, double Value);
