using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Monitoring;

namespace Aurigraph.Rollout;

/// <summary>Generates the files that run the nodes of a scenario in containers. The same experiment and secret give the same
/// files.</summary>
public static class RolloutFiles
{
    /// <summary>All files, sorted by path, and last the manifest.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="resolvedYaml">The scenario with every key written out. The addresses of the nodes are added to it.</param>
    /// <param name="secret">The secret of the cluster: 64 hexadecimal digits.</param>
    /// <exception cref="RolloutException">There are more nodes than ports, no node admits transactions, or the hosts have addresses and
    /// cannot hold the containers as the scenario says.</exception>
    public static IReadOnlyList<RolloutFile> Of(ExperimentDefinition experiment, string resolvedYaml, string secret)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(resolvedYaml);
        IReadOnlyList<PlannedAddress> addresses = AddressPlan.Of(experiment.Deployment);
        IReadOnlyList<HostPlan> hosts = HostPlan.Of(experiment, addresses);
        List<RolloutFile> files =
        [
            new(ComposeFile.Path, ComposeFile.Text(experiment, addresses)),
            new(ImageFile.Path, ImageFile.Text),
            new(ImageFile.IgnorePath, ImageFile.Ignore),
            new(HealthProbe.Path, HealthProbe.Script),
            new("scenario.yaml", LiveSection.Put(resolvedYaml, experiment.Live.Cluster, addresses)),
            new(PrometheusConfiguration.Path, PrometheusConfiguration.Text(experiment.Name, addresses)),
            new(AlertRules.Path, AlertRules.Text(experiment)),
            new(GrafanaProvisioning.DataSourcePath, GrafanaProvisioning.DataSourceText()),
            new(GrafanaProvisioning.DashboardsPath, GrafanaProvisioning.DashboardsText),
            new(DashboardDocument.Path, DashboardDocument.Text(experiment.Name)),
            new(GatewayConfiguration.Path, GatewayConfiguration.Text(experiment, addresses)),
            new(RolloutGuide.Path, RolloutGuide.Text(experiment, addresses, hosts)),
            .. SecretFiles.Of(secret),
            .. hosts.SelectMany(h => HostFiles.Of(h, resolvedYaml, secret)),
        ];
        files.Sort((a, b) => string.CompareOrdinal(a.Path, b.Path));
        return [.. files, new RolloutFile(
            RolloutManifest.Path, RolloutManifest.Text(experiment.Name, addresses, files.Select(f => f.Path)))];
    }
}
