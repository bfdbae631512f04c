using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Services;

namespace Aurigraph.Rollout.Compose;

/// <summary>PostgreSQL, Redis and Jaeger in a Compose file. No node depends on them, so none waits for them.</summary>
internal static class ServiceContainers
{
    /// <summary>Where a server of the combined file listens.</summary>
    public const string Everywhere = "0.0.0.0";

    /// <summary>The image has this folder for its user, and a new volume takes over the owner.</summary>
    private const string DataFolder = "/var/lib/postgresql/data";

    /// <summary>A server in the combined file.</summary>
    public static ServiceDefinition OnBridge(ServicePlan plan, StartedService service)
    {
        int[] ports = service.IsJaeger ? [service.Port, GatewayPorts.JaegerPages] : [service.Port];
        return Of(plan, service, listen: Everywhere).OnBridge(ports);
    }

    /// <summary>A server in the file of its host, which has this address.</summary>
    public static ServiceDefinition OnHost(ServicePlan plan, StartedService service, string address) =>
        Of(plan, service, listen: address).OnHostNetwork();

    private static ServiceDefinition Of(ServicePlan plan, StartedService service, string listen)
    {
        ServiceDefinition limited =
            new ServiceDefinition(service.Image) { CapDrop = ["ALL"] }.LimitedWithoutSwap(service.Cores, service.Memory);
        string file = $"/etc/aurigraph/{service.FilePath}";
        limited = limited with { Volumes = [$"./{service.FilePath}:{file}:ro"] };
        if (plan.PasswordOf(service) is not { } password)
            return limited with
            {
                Command = ["--config", file],
                Environment = JaegerSettings.Variables(service).ToDictionary(StringComparer.Ordinal),
            };
        ServiceDefinition scripted = limited with
        {
            // Both images have a user with the name of their program.
            User = service.Name,
            Secrets = [.. plan.CredentialsOf(service).Select(credential => credential.Name)],
            Entrypoint = ["bash", file, listen, password.InContainer],
        };
        if (!service.IsPostgres)
            return scripted;
        return scripted with
        {
            Entrypoint = [.. scripted.Entrypoint, DataFolder],
            Volumes = [.. scripted.Volumes, $"postgres-data:{DataFolder}"],
            // Parallel queries share memory through /dev/shm. What they use there counts against the limit.
            ShmSize = service.Memory.Bytes,
            // After SIGTERM, PostgreSQL would wait for its clients to leave.
            StopSignal = "SIGINT",
            StopGracePeriod = "20s",
        };
    }
}
