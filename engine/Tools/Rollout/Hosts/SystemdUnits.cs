using Aurigraph.Experiment;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The systemd units of a host: one for each container and server, and those of Prometheus and HAProxy. Names and addresses have
/// only letters, digits, dots and hyphens, so nothing needs quotes.</summary>
internal static class SystemdUnits
{
    /// <summary>Their folder within that of the host.</summary>
    public const string Folder = "systemd";

    /// <summary>Where systemd keeps the state of units with dynamic users.</summary>
    public const string StateFolder = "/var/lib/private";

    /// <summary>Options of Prometheus on a host, without its paths.</summary>
    public static IReadOnlyList<string> PrometheusOptions { get; } =
        [$"--web.listen-address={HostFiles.PrometheusAddress}", "--storage.tsdb.retention.time=15d", "--storage.tsdb.retention.size=8GB"];

    /// <summary>The file name and the content of each unit.</summary>
    public static IEnumerable<(string Name, string Content)> Of(HostPlan host)
    {
        foreach (PlacedContainer placed in host.Containers)
            yield return Nodes(host, placed);
        foreach (StartedService service in host.Started)
            yield return Server(host, service);
        if (host.HasMonitoring)
            yield return Service(host, "prometheus", $"--config.file={host.InstalledFolder}/prometheus.yml " +
                $"--storage.tsdb.path=${{STATE_DIRECTORY}} {string.Join(' ', PrometheusOptions)}", []);
        if (host.Gateway is not null)
            yield return Service(host, "haproxy", $"-db -f {host.InstalledFolder}/haproxy.cfg",
                [.. CredentialFile.OfGateway(host.Experiment).Select(file => Credential(host, file.Path))]);
    }

    /// <summary>The user of a container with a data folder. A name may have only 31 characters.</summary>
    public static string UserOf(PlacedContainer placed) =>
        $"aurigraph-{placed.Container.Id.Replace("-container", "", StringComparison.Ordinal)}";

    private static (string, string) Nodes(HostPlan host, PlacedContainer placed)
    {
        IReadOnlyList<CredentialFile> credentials = host.Servers.CredentialsOf(placed.Container);
        string command = (host.IsNamed ? $"bash {host.InstalledFolder}/{HostScripts.ListenPath} " : "") +
            $"{ProgramName.Text} node --config {host.InstalledFolder}/scenario.yaml --data {placed.DataFolder ?? "${STATE_DIRECTORY}"} " +
            $"--set live.secret=${{CREDENTIALS_DIRECTORY}}/{SecretFiles.Path} " +
            string.Concat(credentials.Select(p => $"--set {p.Key}={p.InUnit} ")) +
            string.Join(' ', placed.Nodes.Select(n => $"--id {n.Node}"));
        List<string> settings = [Invariant($"CPUQuotaPeriodSec={host.Experiment.Deployment.QuotaPeriod.Seconds * 1e6:0}us")];
        if (placed.PinnedCores is { } cores)
            settings.Add($"AllowedCPUs={cores}");
        settings.AddRange(credentials.Select(p => p.Path).Prepend(SecretFiles.Path).Select(path => Credential(host, path)));
        // The program as a single file unpacks its libraries, and the user has no home. The folder is private to the unit.
        // Without PrivateTmp, systemd 257 would keep it in memory, where the libraries count against the limit.
        settings.Add("PrivateTmp=yes");
        settings.Add("Environment=DOTNET_BUNDLE_EXTRACT_BASE_DIR=/var/tmp");
        settings.AddRange(NodeVariables.Of(placed.Container).Select(v => $"Environment={v.Key}={v.Value}"));
        return Unit(host, placed.Container.Id, command, (placed.Container.Cores, placed.Container.Memory), settings, placed);
    }

    private static (string, string) Server(HostPlan host, StartedService service)
    {
        (double, ByteCount) limits = (service.Cores, service.Memory);
        if (host.Servers.PasswordOf(service) is not { } password)
            return Unit(host, service.Name, $"{JaegerSettings.Program} --config {host.InstalledFolder}/{service.FilePath}", limits,
                [.. JaegerSettings.Variables(service).Select(v => $"Environment={v.Name}={v.Value}")]);
        string command = $"bash {host.InstalledFolder}/{service.FilePath} {host.Address} {password.InUnit}";
        List<string> credentials = [.. host.Servers.CredentialsOf(service).Select(file => Credential(host, file.Path))];
        // After SIGTERM, PostgreSQL would wait for its clients to leave. It stops its other processes itself.
        return service.IsPostgres
            ? Unit(host, service.Name, command + " ${STATE_DIRECTORY}", limits, [.. credentials, "KillSignal=SIGINT", "KillMode=mixed"])
            : Unit(host, service.Name, command, limits, credentials);
    }

    /// <summary>Only root can read a secret; systemd hands the user of the unit a copy.</summary>
    private static string Credential(HostPlan host, string path) => $"LoadCredential={path}:{host.InstalledFolder}/{path}";

    private static (string, string) Service(HostPlan host, string program, string arguments, List<string> settings) =>
        Unit(host, program, $"{program} {arguments}", InfrastructureServices.Limits(host.Experiment, program, host.Id), settings);

    /// <summary>The user of a unit, and the only folder that it may write. systemd gives dynamic users folders only under /var/lib, so a
    /// data folder needs a lasting user, with the restrictions that a dynamic one implies.</summary>
    private static string Account(string name, PlacedContainer? placed) => placed?.DataFolder is not { } folder
        ? $"DynamicUser=yes\nStateDirectory={name}\nStateDirectoryMode=0700"
        : $"User={UserOf(placed)}\nProtectSystem=strict\nProtectHome=read-only\nRestrictSUIDSGID=yes\nReadWritePaths={folder}";

    private static (string, string) Unit(HostPlan host, string id, string command, (double Cores, ByteCount Memory) limits,
        List<string> settings, PlacedContainer? placed = null)
    {
        string name = host.NameOf(id);
        string mount = placed?.DataFolder is { } folder ? $"\nRequiresMountsFor={folder}" : "";
        return ($"{name}.service", Invariant($"""
            [Unit]
            Description={id} of {host.Experiment.Name}
            Wants=network-online.target
            After=network-online.target{mount}

            [Service]
            ExecStart=/usr/bin/env {command}
            {Account(name, placed)}
            NoNewPrivileges=yes
            CapabilityBoundingSet=
            Restart=on-failure
            RestartSec=2s
            TimeoutStopSec=20s
            LimitNOFILE=524288
            CPUQuota={Math.Max(limits.Cores * 100, 0.1):0.#}%
            MemoryMax={limits.Memory.Bytes}
            MemorySwapMax=0
            {string.Concat(settings.Select(s => s + "\n"))}
            [Install]
            WantedBy=multi-user.target

            """).ReplaceLineEndings("\n"));
    }
}
