using System.Text;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;
using static System.FormattableString;

namespace Aurigraph.Rollout.Compose;

/// <summary>PostgreSQL, Redis and Jaeger in a Compose file. No node depends on them, so none waits for them.</summary>
internal static class ServiceContainers
{
    private const string Everywhere = "0.0.0.0";
    private const string DataVolume = "postgres-data";

    /// <summary>The image has this folder for its user, and a new volume takes over the owner.</summary>
    private const string DataFolder = "/var/lib/postgresql/data";

    /// <summary>Adds a service to the file.</summary>
    /// <param name="text">The file.</param>
    /// <param name="plan">All servers.</param>
    /// <param name="service">The server.</param>
    /// <param name="hostAddress">The address of its host in the file of that host; null in the combined file.</param>
    public static void Append(StringBuilder text, ServicePlan plan, StartedService service, string? hostAddress)
    {
        text.Append($"  {service.Name}:\n    image: {service.Image}\n    restart: unless-stopped\n    cap_drop: [ALL]\n")
            .Append("    security_opt: [\"no-new-privileges:true\"]\n")
            .Append("    logging: { driver: json-file, options: { max-size: \"10m\", max-file: \"3\" } }\n");
        if (hostAddress is null)
        {
            text.Append("    networks: [ledger]\n    ports:\n");
            foreach (int port in service.IsJaeger ? (int[])[service.Port, GatewayPorts.JaegerPages] : [service.Port])
                text.Append(Invariant($"      - \"127.0.0.1:{port}:{port}\"\n"));
        }
        else
        {
            text.Append("    network_mode: host\n");
        }
        string listen = hostAddress ?? Everywhere;
        if (plan.PasswordOf(service) is { } password)
        {
            Script(text, service, password, listen);
        }
        else
        {
            text.Append("    environment:\n");
            foreach ((string name, string value) in JaegerVariables.Of(service, listen, hostAddress is null ? Everywhere : "127.0.0.1"))
                text.Append($"      {name}: {QuotedText.Compose(value)}\n");
        }
        ComposeFile.Limits(text, service.Cores, service.Memory);
    }

    /// <summary>The entries that some services need under the file's <c>volumes</c>.</summary>
    public static string Volumes(IEnumerable<StartedService> services) => services.Any(s => s.IsPostgres) ? $"  {DataVolume}: {{}}\n" : "";

    private static void Script(StringBuilder text, StartedService service, PasswordFile password, string listen)
    {
        string script = $"/etc/aurigraph/{service.ScriptPath}";
        string[] data = service.IsPostgres ? [DataFolder] : [];
        // Both images have a user with the name of their program.
        text.Append($"    user: {service.Name}\n    secrets: [{password.Service}]\n")
            .Append($"    entrypoint: {QuotedText.ComposeList(["bash", script, listen, password.InContainer, .. data])}\n")
            .Append($"    volumes:\n      - ./{service.ScriptPath}:{script}:ro\n");
        // After SIGTERM, PostgreSQL would wait for its clients to leave.
        if (service.IsPostgres)
            text.Append($"      - {DataVolume}:{DataFolder}\n    stop_signal: SIGINT\n    stop_grace_period: 20s\n");
    }
}
