using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Consensus;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.Runs.Jobs;

/// <summary>Copies jobs and results between processes of the same build, as JSON. It writes the fields of our types, so a new setting or
/// figure travels without further code. This is no file format for users: it changes with every build.</summary>
internal static class JobJson
{
    private static readonly JsonSerializerOptions Options = new()
    {
        TypeInfoResolver = JsonTypeInfoResolver.Combine(new OwnFields(), new DefaultJsonTypeInfoResolver()),
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        IncludeFields = true, // Those of tuples.
        Converters = { new NodeNames(), new ApplicationNames(), new ProtocolNames() },
    };

    /// <summary>Records compare their lists by reference, so an object that occurs twice in a result must be read back as one object. Jobs
    /// are written without this setting, because equal jobs must have the same identity.</summary>
    private static readonly JsonSerializerOptions Sharing = new(Options) { ReferenceHandler = ReferenceHandler.Preserve };

    /// <summary>Writes a result for a cache.</summary>
    public static string WriteResult<T>(T result) => JsonSerializer.Serialize(result, Sharing);

    /// <summary>Reads what <see cref="WriteResult"/> wrote.</summary>
    public static T ReadResult<T>(string json) => JsonSerializer.Deserialize<T>(json, Sharing)!;

    public static string Write(object value) => JsonSerializer.Serialize(value, value.GetType(), Options);

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="JsonException">The text is not of this type.</exception>
    public static object Read(string json, Type type) =>
        JsonSerializer.Deserialize(json, type, Options) ?? throw new JsonException($"Expected a {type.Name}, but found null.");

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="JsonException">The text is not of this type.</exception>
    public static T Read<T>(string json) => (T)Read(json, typeof(T));

    private sealed class OwnFields : IJsonTypeInfoResolver
    {
        private const BindingFlags Declared =
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

        public JsonTypeInfo? GetTypeInfo(Type type, JsonSerializerOptions options)
        {
            if (type.Namespace?.StartsWith("Aurigraph.", StringComparison.Ordinal) != true)
                return null;
            var info = JsonTypeInfo.CreateJsonTypeInfo(type, options);
            if (info.Kind != JsonTypeInfoKind.Object)
                return null;
            if (type.IsAbstract)
            {
                // The text can only choose among these types, and never name another one.
                info.PolymorphismOptions = new JsonPolymorphismOptions();
                foreach (Type derived in type.Assembly.GetTypes().Where(t => !t.IsAbstract && t.IsAssignableTo(type)))
                    info.PolymorphismOptions.DerivedTypes.Add(new JsonDerivedType(derived, derived.Name));
                return info;
            }
            info.CreateObject = () => RuntimeHelpers.GetUninitializedObject(type);
            foreach (FieldInfo field in FieldsOf(type).Where(field => !field.IsDefined(typeof(JsonIgnoreAttribute))))
            {
                // The compiler calls the field of a property <Name>k__BackingField.
                JsonPropertyInfo property = info.CreateJsonPropertyInfo(field.FieldType, field.Name.TrimStart('<').Split('>')[0]);
                (property.Get, property.Set) = (field.GetValue, field.SetValue);
                info.Properties.Add(property);
            }
            return info;
        }

        private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
            type is null ? [] : FieldsOf(type.BaseType).Concat(type.GetFields(Declared).OrderBy(f => f.MetadataToken));
    }

    /// <summary>Code does not travel. The other process has the same application, because it is the same program. Stand-ins
    /// travel as their mix.</summary>
    private sealed class ApplicationNames : JsonConverter<IApplication>
    {
        public override IApplication Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.TokenType == JsonTokenType.StartObject
                ? new RecordStandIns(JsonSerializer.Deserialize<TransactionMix>(ref reader, options)!)
            : HostedApplication.Named(reader.GetString()!.Split(' ')[0])?.Code is { } own && reader.ValueTextEquals(NameOf(own))
                ? own : throw new JsonException($"This program does not have the application {reader.GetString()}.");

        public override void Write(Utf8JsonWriter writer, IApplication value, JsonSerializerOptions options)
        {
            if (value is RecordStandIns standIns)
                JsonSerializer.Serialize(writer, standIns.Mix, options);
            else
                writer.WriteStringValue(NameOf(value));
        }

        private static string NameOf(IApplication application) => $"{application.Name} version {application.Version}";
    }

    /// <summary>Protocols are compared by reference, so a copy would count as another protocol.</summary>
    private sealed class ProtocolNames : JsonConverter<OrderingProtocol>
    {
        public override OrderingProtocol Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            string? name = reader.GetString();
            return OrderingProtocols.All.FirstOrDefault(protocol => protocol.Name == name)
                ?? throw new JsonException($"This program does not have the protocol {name}.");
        }

        public override void Write(Utf8JsonWriter writer, OrderingProtocol value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Name);
    }

    /// <summary>Nodes are also keys of dictionaries, which have to be strings.</summary>
    private sealed class NodeNames : JsonConverter<NodeId>
    {
        public override NodeId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetString() is not { Length: > 0 } name ? NodeId.None
            : NodeId.TryParse(name, out NodeId node) ? node : throw new JsonException($"`{name}` is not a node.");

        public override NodeId ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            Read(ref reader, typeToConvert, options);

        public override void Write(Utf8JsonWriter writer, NodeId value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.IsNone ? "" : value.ToString());

        public override void WriteAsPropertyName(Utf8JsonWriter writer, NodeId value, JsonSerializerOptions options) =>
            writer.WritePropertyName(value.IsNone ? "" : value.ToString());
    }
}
