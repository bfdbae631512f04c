using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Services;

namespace Aurigraph.Rollout;

/// <summary>Generates the files that run the nodes of a scenario in containers. The same experiment and credentials give the
/// same files.</summary>
public static class RolloutFiles
{
    /// <summary>All files, sorted by path, and last the manifest.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="resolvedYaml">The scenario with every key written out. The addresses of the nodes are added to it.</param>
    /// <param name="secret">The secret of the cluster: 64 hexadecimal digits.</param>
    /// <param name="passwords">From <see cref="ServicePasswords.Of"/>; null to make up all of them, for files that nobody starts.</param>
    /// <param name="credentials">The token and certificates; null to make them up likewise.</param>
    /// <exception cref="RolloutException">Ports do not suffice or collide, no node admits transactions, the database cannot have its name,
    /// clients need TLS and there are no certificates, or the hosts have addresses and cannot hold the containers as the scenario
    /// says.</exception>
    public static IReadOnlyList<RolloutFile> Of(ExperimentDefinition experiment, string resolvedYaml, string secret,
        IReadOnlyDictionary<string, string>? passwords = null, RolloutCredentials? credentials = null)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(resolvedYaml);
        credentials ??= RolloutCredentials.MadeUp(experiment);
        experiment = AddressPlan.WithClientPorts(credentials.AppliedTo(experiment));
        if (experiment.Workload.UsesTls && experiment.Live.Certificates is null)
            throw new RolloutException("workload.client.tls: without certificates, the nodes would refuse every transaction. "
                + "Add --secure to generate them, or set `live.certificates`.");
        IReadOnlyList<PlannedAddress> addresses = AddressPlan.WithGrpc(experiment);
        var servers = new ServicePlan(experiment);
        passwords ??= servers.Passwords.ToDictionary(p => p.Service, _ => ServicePasswords.Draw(), StringComparer.Ordinal);
        IReadOnlyList<HostPlan> hosts = HostPlan.Of(experiment, addresses, servers);
        List<RolloutFile> files =
        [
            new(ComposeFile.Path, ComposeFile.Combined(experiment, addresses, servers)),
            new(ImageFile.Path, ImageFile.Text),
            new(ImageFile.IgnorePath, ImageFile.Ignore),
            new(HealthProbe.Path, HealthProbe.Script()),
            new("scenario.yaml", LiveSection.Put(resolvedYaml, experiment.Live, addresses, servers.Settings(s => s.Name))),
            new(PrometheusConfiguration.Path, PrometheusConfiguration.Text(experiment.Name, addresses, gateways: [])),
            new(AlertRules.Path, AlertRules.Text(experiment)),
            new(GrafanaProvisioning.DataSourcePath, GrafanaProvisioning.DataSourceText()),
            new(GrafanaProvisioning.DashboardsPath, GrafanaProvisioning.DashboardsText),
            new(DashboardDocument.Path, DashboardDocument.Text(experiment.Name)),
            new(GatewayConfiguration.Path, GatewayConfiguration.Text(experiment, addresses)),
            new(RolloutGuide.Path, RolloutGuide.Text(experiment, addresses, hosts, servers, credentials.Authority?.Key is not null)),
            .. ServiceScripts.Of(servers, servers.Started, spans: ServiceContainers.Everywhere, pages: ServiceContainers.Everywhere),
            .. SecretFiles.Of(secret, servers.Credentials, credentials.In("", passwords)),
            .. KernelSettings.Files(TcpBuffers.Of(experiment)),
            .. hosts.SelectMany(h => HostFiles.Of(h, resolvedYaml, secret, credentials.In(h.Folder, passwords))),
        ];
        files = [.. files.UnionBy(credentials.AuthorityFiles, file => file.Path, StringComparer.Ordinal)];
        files.Sort((a, b) => string.CompareOrdinal(a.Path, b.Path));
        return [.. files, new RolloutFile(
            RolloutManifest.Path, RolloutManifest.Text(experiment.Name, addresses, servers.Started, files.Select(f => f.Path)))];
    }
}
