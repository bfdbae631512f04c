using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>docker-compose.yml of one host. Services use the network of the host, so no port is published or translated.</summary>
internal static class HostComposeFile
{
    private const string Scenario = "/etc/aurigraph/scenario.yaml";
    private const string Listen = "/etc/aurigraph/" + HostScripts.ListenPath;

    /// <summary>The content of the file.</summary>
    public static string Text(HostPlan host)
    {
        StringBuilder text = new($$"""
            # The containers of {{host.Id}} at {{host.Address}}. Start them there with: bash start.sh compose
            name: aurigraph-{{host.Experiment.Name}}-{{host.Id}}

            x-service: &service
              restart: unless-stopped
              network_mode: host
              security_opt: ["no-new-privileges:true"]
              logging: { driver: json-file, options: { max-size: "10m", max-file: "3" } }

            services:

            """);
        foreach (PlacedContainer placed in host.Containers)
            Nodes(text, host, placed);
        if (host.HasMonitoring)
            Services(text, host.Experiment.Deployment);
        foreach (StartedService service in host.Started)
            ServiceContainers.Append(text, host.Servers, service, host.Address);
        string volumes = string.Concat(host.Containers.Select(c => $"  {c.Container.Id}-data: {{}}\n")) +
            (host.HasMonitoring ? "  prometheus-data: {}\n" : "") + ServiceContainers.Volumes(host.Started);
        text.Append(SecretFiles.Section(host.Passwords)).Append(volumes.Length > 0 ? "\nvolumes:\n" + volumes : "");
        return text.ToString().ReplaceLineEndings("\n");
    }

    private static void Nodes(StringBuilder text, HostPlan host, PlacedContainer placed)
    {
        Container container = placed.Container;
        List<PasswordFile> passwords = [.. host.Servers.PasswordsOf(container)];
        string probe = List(["CMD", "bash", HealthProbe.InContainer, "ready", .. placed.Nodes.Select(n => Invariant($"{n.HttpPort}"))]);
        text.Append(Invariant($$"""
              {{container.Id}}:
                <<: *service
                image: {{ImageFile.Tag}}
                pull_policy: never
                stop_grace_period: 20s
                secrets: {{SecretFiles.Names(passwords)}}
                cap_drop: [ALL]
                ulimits: { nofile: { soft: 65536, hard: 65536 } }
                command: {{ComposeFile.Command(placed.Nodes, passwords)}}
                healthcheck:
                  test: {{probe}}
                  interval: {{HealthProbe.IntervalSeconds(container.Role)}}s
                  timeout: 5s
                  retries: 3
                  start_period: {{HealthProbe.GraceSeconds(container.Role)}}s
                volumes:
                  - ./scenario.yaml:{{Scenario}}:ro
                  - ./{{HealthProbe.Path}}:{{HealthProbe.InContainer}}:ro
                  - {{container.Id}}-data:{{ComposeFile.DataFolder}}

            """));
        if (host.IsNamed)
            text.Append("      - ./" + HostScripts.ListenPath + ":" + Listen + ":ro\n    entrypoint: ")
                .Append(List(["bash", Listen, "dotnet", ImageFile.Program])).Append('\n');
        if (placed.PinnedCores is { } cores)
            text.Append("    cpuset: ").Append(QuotedText.Yaml(cores)).Append('\n');
        ComposeFile.Limits(text, container.Cores, container.Memory);
    }

    private static void Services(StringBuilder text, Deployment deployment)
    {
        Service(text, deployment, "prometheus", InfrastructureServices.PrometheusImage, "    command: " + List(
            ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus", .. SystemdUnits.PrometheusOptions]) + "\n");
        Service(text, deployment, "grafana", InfrastructureServices.GrafanaImage,
            $"    environment: {{ {InfrastructureServices.GrafanaVariables}, GF_SERVER_HTTP_ADDR: {HostFiles.Loopback}, " +
            Invariant($"GF_SERVER_HTTP_PORT: \"{GatewayPorts.Grafana}\" }}\n"));
        Service(text, deployment, "haproxy", InfrastructureServices.GatewayImage, "");
    }

    private static void Service(StringBuilder text, Deployment deployment, string name, string image, string settings)
    {
        (double cores, ByteCount memory) = InfrastructureServices.Limits(deployment, name);
        text.Append(Invariant($"  {name}:\n    <<: *service\n    image: {image}\n{settings}{InfrastructureServices.Volumes(name)}"))
            .Append(Invariant($"    deploy:\n      resources:\n        limits: {{ cpus: \"{cores}\", memory: {memory.Bytes}b }}\n"));
    }

    private static string List(string[] words) => QuotedText.ComposeList(words);
}
