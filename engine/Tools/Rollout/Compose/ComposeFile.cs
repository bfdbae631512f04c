using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Compose;

/// <summary>docker-compose.yml: a service with limits for each container of the deployment, for Prometheus, Grafana and HAProxy, and for
/// the servers that the nodes use. The properties are the top-level keys of the file.</summary>
internal sealed record ComposeFile(
    string Name, OrderedDictionary<string, ServiceDefinition> Services, OrderedDictionary<string, Pairs> Secrets)
{
    /// <summary>Path within the rollout, and within the folder of a host.</summary>
    public const string Path = "docker-compose.yml";

    /// <summary>Name of the network that the services of the combined file share.</summary>
    public const string Bridge = "ledger";

    /// <summary>The networks that services join.</summary>
    public OrderedDictionary<string, Pairs> Networks =>
        Declared(Services.Values.SelectMany(service => service.Networks ?? []), new Pairs { ["driver"] = "bridge" });

    /// <summary>The volumes that services mount. A source that begins with a dot or a slash is a file or a folder.</summary>
    public OrderedDictionary<string, Pairs> Volumes => Declared(Services.Values.SelectMany(service => service.Volumes)
        .Where(mount => mount[0] is not ('.' or '/')).Select(mount => mount.Split(':')[0]), []);

    /// <summary>The file that runs the whole deployment on one machine.</summary>
    public static string Combined(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, ServicePlan servers)
    {
        Deployment deployment = experiment.Deployment;
        ComposeFile file = new(experiment.Name, [], SecretFiles.Sources(servers.Credentials));
        Pairs kernel = KernelSettings.OfContainer(TcpBuffers.Of(experiment));
        foreach (Container container in deployment.Containers)
        {
            bool admits = container.Role == experiment.Workload.SubmitTo;
            List<PlannedAddress> nodes = [.. addresses.Where(a => a.Host == container.Id)];
            file.Services.Add(container.Id,
                NodeContainers.OnBridge(container, nodes, servers, admits, experiment.Live.Access) with { Sysctls = kernel });
        }
        file.Add(InfrastructureServices.OnBridge(experiment));
        file.Add(servers.Started.Select(service => (service.Name, ServiceContainers.OnBridge(servers, service))));
        return YamlText.ForCompose(file,
        [
            $"{experiment.Name}: one service for each container of the deployment. README.md says how to start it.",
            .. HostNeed.Of(deployment).SelectMany(need => need.Warnings()).Select(warning => $"Warning: {warning}"),
            .. deployment.Infrastructure.Select(reservation => Reserved(deployment, reservation)),
        ]);
    }

    /// <summary>The file of one host.</summary>
    public static string Of(HostPlan host)
    {
        ComposeFile file = new(host.Project, [], SecretFiles.Sources(host.Credentials));
        file.Add(host.Containers.Select(placed => (placed.Container.Id, NodeContainers.OnHost(host, placed))));
        file.Add(InfrastructureServices.OnHost(host));
        file.Add(host.Started.Select(service => (service.Name, ServiceContainers.OnHost(host.Servers, service, host.Address))));
        return YamlText.ForCompose(file, $"The containers of {host.Id} at {host.Address}. Start them there with: bash start.sh compose");
    }

    private static OrderedDictionary<string, Pairs> Declared(IEnumerable<string> names, Pairs settings) =>
        new(names.Distinct(StringComparer.Ordinal).Select(name => KeyValuePair.Create(name, settings)));

    private static string Reserved(Deployment deployment, Reservation reservation)
    {
        string started = InfrastructureServices.IsStarted(deployment, reservation) ? "started below" : "not started here";
        return $"Reserved on {reservation.Host}: {reservation.Name}, {reservation.Cores} cores and {reservation.Memory}; {started}.";
    }

    private void Add(IEnumerable<(string Name, ServiceDefinition Service)> services)
    {
        foreach ((string name, ServiceDefinition service) in services)
            Services.Add(name, service);
    }
}
