using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Services;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The folder of one host, which needs nothing from the rest of the rollout but the image. Everything in it uses the network of
/// the host itself: nodes and their servers listen on the host's address, and monitoring on loopback. For the gateway, see
/// <see cref="PlacedGateway"/>.</summary>
internal static class HostFiles
{
    /// <summary>Where everything listens that other hosts must not reach.</summary>
    public const string Loopback = "127.0.0.1";

    /// <summary>Host and port of Prometheus.</summary>
    public static string PrometheusAddress { get; } = FormattableString.Invariant($"{Loopback}:{GatewayPorts.Prometheus}");

    /// <summary>The files, with their paths within the rollout.</summary>
    public static IEnumerable<RolloutFile> Of(
        HostPlan host, string resolvedYaml, string secret, IReadOnlyDictionary<string, string> credentials)
    {
        ExperimentDefinition experiment = host.Experiment;
        LiveServices services = host.Servers.Settings(s => experiment.Deployment.Hosts.First(h => h.Id == s.Host).Address!);
        List<RolloutFile> files =
        [
            new(ComposeFile.Path, ComposeFile.Of(host)),
            new(RolloutGuide.Path, HostGuide.Of(host)),
            new("scenario.yaml",
                LiveSection.Put(resolvedYaml, experiment.Live, host.AllNodes, services, host.IsNamed ? Loopback : host.Address)),
            .. SystemdUnits.Of(host).Select(u => new RolloutFile($"{SystemdUnits.Folder}/{u.Name}", u.Content)),
            .. HostScripts.Of(host),
            .. KernelSettings.Files(host.Buffers),
            .. ServiceScripts.Of(host.Servers, host.Started, spans: host.Address, pages: Loopback),
            .. SecretFiles.Of(secret, host.Credentials, credentials),
        ];
        if (host.HasMonitoring)
        {
            files.AddRange(
                new RolloutFile(PrometheusConfiguration.Path, PrometheusConfiguration.Text(experiment.Name, host.AllNodes, host.Gateways)),
                new RolloutFile(AlertRules.Path, AlertRules.Text(experiment)),
                new RolloutFile(GrafanaProvisioning.DataSourcePath, GrafanaProvisioning.DataSourceText(PrometheusAddress)),
                new RolloutFile(GrafanaProvisioning.DashboardsPath, GrafanaProvisioning.DashboardsText),
                new RolloutFile(DashboardDocument.Path, DashboardDocument.Text(experiment.Name)));
        }
        if (host.Gateway is { } gateway)
            files.Add(new RolloutFile(GatewayConfiguration.Path, GatewayConfiguration.Text(experiment, host.AllNodes, gateway)));
        return files.Select(f => f with { Path = $"{host.Folder}/{f.Path}" });
    }
}
