using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout;

/// <summary>aurigraph-rollout.json: the nodes, ports and files of a rollout, for tools. A folder that has this file is a rollout.</summary>
public static class RolloutManifest
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "aurigraph-rollout.json";

    private static readonly JsonWriterOptions Options =
        new() { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, NewLine = "\n" };

    /// <summary>The content of the file.</summary>
    internal static string Text(
        string scenario, IReadOnlyList<PlannedAddress> addresses, IEnumerable<StartedService> services, IEnumerable<string> files)
    {
        using MemoryStream bytes = new();
        using (Utf8JsonWriter json = new(bytes, Options))
        {
            json.WriteStartObject();
            json.WriteString("schema", "aurigraph.sim/rollout/1");
            json.WriteString("scenario", scenario);
            json.WriteStartArray("files");
            foreach (string file in files)
                json.WriteStringValue(file);
            json.WriteEndArray();
            json.WriteStartArray("nodes");
            foreach (PlannedAddress address in addresses)
            {
                json.WriteStartObject();
                json.WriteString("id", address.Node.ToString());
                json.WriteString("role", RoleName.Of(address.Node.Role));
                json.WriteString("container", address.Host);
                json.WriteNumber("port", address.Port);
                json.WriteNumber("driverPort", address.PeerPort);
                json.WriteNumber("httpPort", address.HttpPort);
                if (address.GrpcPort is { } grpc)
                    json.WriteNumber("grpcPort", grpc);
                json.WriteEndObject();
            }
            json.WriteEndArray();
            json.WriteStartArray("services");
            foreach (StartedService service in services)
            {
                json.WriteStartObject();
                json.WriteString("name", service.Name);
                json.WriteString("host", service.Host);
                json.WriteNumber("port", service.Port);
                json.WriteEndObject();
            }
            json.WriteEndArray();
            json.WriteEndObject();
        }
        return Encoding.UTF8.GetString(bytes.ToArray()) + "\n";
    }
}
