using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Compose;

/// <summary>The containers of the deployment as services of a Compose file.</summary>
internal static class NodeContainers
{
    /// <summary>The label that names the host of a container in the combined file.</summary>
    public const string HostLabel = "aurigraph.host";

    private const string DataFolder = "/var/lib/aurigraph";
    private const string Scenario = "/etc/aurigraph/scenario.yaml";
    private const string Listen = "/etc/aurigraph/" + HostScripts.ListenPath;
    private const int OpenFilesMax = 65_536;

    /// <summary>A container in the combined file. If its nodes admit transactions, drivers can reach their peer ports.</summary>
    public static ServiceDefinition OnBridge(
        Container container, IReadOnlyList<PlannedAddress> nodes, ServicePlan servers, bool admits, ClientAccess? access)
    {
        Pairs labels = new() { ["aurigraph.role"] = RoleName.Of(container.Role) };
        if (container.Host is { } host)
            labels.Add(HostLabel, host);
        if (container.Region is { } region)
            labels.Add("aurigraph.region", region);
        IEnumerable<int> ports = nodes.SelectMany(n => admits ? (int[])[n.PeerPort, n.HttpPort] : [n.HttpPort])
            .Concat(nodes.Select(n => n.GrpcPort).OfType<int>());
        // Nodes listen on all interfaces here, but only this machine reaches them. The scenario must not say so: users copy it to hosts.
        string[] consent = access is null ? ["--set", "live.access=open"] : [];
        return Of(container, nodes, servers, folder: null, consent).OnBridge(ports) with { Hostname = container.Id, Labels = labels };
    }

    /// <summary>A container in the file of its host.</summary>
    public static ServiceDefinition OnHost(HostPlan host, PlacedContainer placed)
    {
        ServiceDefinition service =
            Of(placed.Container, placed.Nodes, host.Servers, placed.DataFolder).OnHostNetwork() with { Cpuset = placed.PinnedCores };
        if (!host.IsNamed)
            return service;
        return service with
        {
            Entrypoint = ["bash", Listen, "dotnet", ImageFile.Program],
            Volumes = [.. service.Volumes, $"./{HostScripts.ListenPath}:{Listen}:ro"],
        };
    }

    private static ServiceDefinition Of(
        Container container, IReadOnlyList<PlannedAddress> nodes, ServicePlan servers, string? folder, params string[] options)
    {
        IReadOnlyList<CredentialFile> credentials = servers.CredentialsOf(container);
        var beyondImage = NodeVariables.Of(container).Except(NodeVariables.All).ToDictionary(StringComparer.Ordinal);
        ServiceDefinition service = new(ImageFile.Tag)
        {
            Environment = beyondImage.Count > 0 ? beyondImage : null,
            PullPolicy = "never",
            Command =
            [
                "node", "--config", Scenario, "--data", DataFolder, .. SecretFiles.Options(credentials), .. options,
                .. nodes.SelectMany(n => (string[])["--id", n.Node.ToString()]),
            ],
            Secrets = SecretFiles.Names(credentials),
            Volumes =
            [
                $"./scenario.yaml:{Scenario}:ro", $"./{HealthProbe.Path}:{HealthProbe.InContainer}:ro",
                $"{folder ?? $"{container.Id}-data"}:{DataFolder}",
            ],
            Healthcheck = HealthProbe.Check(container.Role, nodes),
            StopGracePeriod = "20s",
            CapDrop = ["ALL"],
            Ulimits = new(Nofile: new(Soft: OpenFilesMax, Hard: OpenFilesMax)),
        };
        return service.LimitedWithoutSwap(container.Cores, container.Memory);
    }
}
