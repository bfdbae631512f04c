using Google.Protobuf;

namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>A span of an OTLP request, decoded by the field numbers of opentelemetry-proto. Times are nanoseconds since 1970.</summary>
internal sealed record SentSpan(string Name, string TraceId, string Id, string? Parent, long Kind, long Start, long End, string Scope,
    Dictionary<string, object> Attributes, Dictionary<string, object> Resource)
{
    public static async Task<List<SentSpan>> ReadAsync(Stream request) =>
    [
        .. from source in Messages(Fields(await ByteString.FromStreamAsync(request)), 1)
           let resource = AttributesOf(Messages(source, 1).Single(), 1)
           from scope in Messages(source, 2)
           from span in Messages(scope, 2)
           select new SentSpan(Text(span, 5), Hex(span, 1)!, Hex(span, 2)!, Hex(span, 4), (long)span[6].Single(), (long)span[7].Single(),
               (long)span[8].Single(), Text(Messages(scope, 1).Single(), 1), AttributesOf(span, 9), resource),
    ];

    private static ILookup<int, object> Fields(ByteString message)
    {
        List<(int Number, object Value)> fields = [];
        using CodedInputStream input = message.CreateCodedInput();
        while (input.ReadTag() is not 0 and var tag)
        {
            fields.Add((WireFormat.GetTagFieldNumber(tag), WireFormat.GetTagWireType(tag) switch
            {
                WireFormat.WireType.Varint => input.ReadInt64(),
                WireFormat.WireType.Fixed64 => input.ReadSFixed64(),
                WireFormat.WireType.Fixed32 => input.ReadFixed32(),
                _ => input.ReadBytes(),
            }));
        }
        return fields.ToLookup(f => f.Number, f => f.Value);
    }

    private static IEnumerable<ILookup<int, object>> Messages(ILookup<int, object> owner, int field) =>
        owner[field].Cast<ByteString>().Select(Fields);

    private static string Text(ILookup<int, object> owner, int field) => ((ByteString)owner[field].Single()).ToStringUtf8();

    private static string? Hex(ILookup<int, object> owner, int field) =>
        owner[field].SingleOrDefault() is ByteString bytes ? Convert.ToHexStringLower(bytes.Span) : null;

    /// <summary>Values are texts or whole numbers.</summary>
    private static Dictionary<string, object> AttributesOf(ILookup<int, object> owner, int field) => Messages(owner, field)
        .Select(pair => (Key: Text(pair, 1), Value: Messages(pair, 2).Single()))
        .ToDictionary(a => a.Key, a => a.Value.Contains(1) ? Text(a.Value, 1) : a.Value[3].Single(), StringComparer.Ordinal);
}
