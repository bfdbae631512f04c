using Aurigraph.Experiment;
using Aurigraph.Rollout.Compose;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The systemd units of a host: one for each container, and those of Prometheus and HAProxy. Names and addresses have only
/// letters, digits, dots and hyphens, so nothing needs quotes.</summary>
internal static class SystemdUnits
{
    /// <summary>Their folder within that of the host.</summary>
    public const string Folder = "systemd";

    /// <summary>Options of Prometheus on a host, without its paths.</summary>
    public static IReadOnlyList<string> PrometheusOptions { get; } =
        [$"--web.listen-address={HostFiles.PrometheusAddress}", "--storage.tsdb.retention.time=15d", "--storage.tsdb.retention.size=8GB"];

    /// <summary>The file name and the content of each unit.</summary>
    public static IEnumerable<(string Name, string Content)> Of(HostPlan host)
    {
        foreach (PlacedContainer placed in host.Containers)
            yield return Nodes(host, placed);
        if (!host.HasServices)
            yield break;
        yield return Service(host, "prometheus", $"--config.file={host.InstalledFolder}/prometheus.yml " +
            $"--storage.tsdb.path=${{STATE_DIRECTORY}} {string.Join(' ', PrometheusOptions)}");
        yield return Service(host, "haproxy", $"-db -f {host.InstalledFolder}/haproxy.cfg");
    }

    private static (string, string) Nodes(HostPlan host, PlacedContainer placed)
    {
        string command = (host.IsNamed ? $"bash {host.InstalledFolder}/{HostScripts.ListenPath} " : "") +
            $"aurigraph-sim node --config {host.InstalledFolder}/scenario.yaml --data ${{STATE_DIRECTORY}} " +
            $"--set live.secret=${{CREDENTIALS_DIRECTORY}}/{SecretFiles.Path} " +
            string.Join(' ', placed.Nodes.Select(n => $"--id {n.Node}"));
        List<string> settings = [Invariant($"CPUQuotaPeriodSec={host.Experiment.Deployment.QuotaPeriod.Seconds * 1e6:0}us")];
        if (placed.PinnedCores is { } cores)
            settings.Add($"AllowedCPUs={cores}");
        // Only root can read the secret; systemd hands the user of the unit a copy.
        settings.Add($"LoadCredential={SecretFiles.Path}:{host.InstalledFolder}/{SecretFiles.Path}");
        // The program as a single file unpacks its libraries, and the user has no home. The folder is private to the unit.
        settings.Add("Environment=DOTNET_BUNDLE_EXTRACT_BASE_DIR=/var/tmp");
        settings.AddRange(NodeVariables.All.Select(v => $"Environment={v.Key}={v.Value}"));
        return Unit(host, placed.Container.Id, command, (placed.Container.Cores, placed.Container.Memory), settings);
    }

    private static (string, string) Service(HostPlan host, string program, string arguments) =>
        Unit(host, program, $"{program} {arguments}", InfrastructureServices.Limits(host.Experiment.Deployment, program), []);

    private static (string, string) Unit(
        HostPlan host, string id, string command, (double Cores, ByteCount Memory) limits, List<string> settings)
    {
        string name = $"aurigraph-{host.Experiment.Name}-{id}";
        return ($"{name}.service", Invariant($"""
            [Unit]
            Description={id} of {host.Experiment.Name}
            Wants=network-online.target
            After=network-online.target

            [Service]
            ExecStart=/usr/bin/env {command}
            DynamicUser=yes
            StateDirectory={name}
            StateDirectoryMode=0700
            NoNewPrivileges=yes
            CapabilityBoundingSet=
            Restart=on-failure
            RestartSec=2s
            TimeoutStopSec=20s
            LimitNOFILE=65536
            CPUQuota={Math.Max(limits.Cores * 100, 0.1):0.#}%
            MemoryMax={limits.Memory.Bytes}
            MemorySwapMax=0
            {string.Concat(settings.Select(s => s + "\n"))}
            [Install]
            WantedBy=multi-user.target

            """).ReplaceLineEndings("\n"));
    }
}
