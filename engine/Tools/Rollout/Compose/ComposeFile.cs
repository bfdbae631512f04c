using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Compose;

/// <summary>docker-compose.yml: a service with limits for each container of the deployment, for Prometheus, Grafana and
/// HAProxy, and for the servers that the nodes use.</summary>
internal static class ComposeFile
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "docker-compose.yml";

    /// <summary>Where a container keeps its data.</summary>
    public const string DataFolder = "/var/lib/aurigraph";

    /// <summary>The content of the file.</summary>
    public static string Text(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, ServicePlan servers)
    {
        StringBuilder text = new();
        Head(text, experiment);
        text.Append("services:\n");
        foreach (Container container in experiment.Deployment.Containers)
            Service(text, container, [.. addresses.Where(a => a.Host == container.Id)], [.. servers.PasswordsOf(container)],
                admits: container.Role == experiment.Workload.SubmitTo);
        InfrastructureServices.Append(text, experiment.Deployment, hasGrpc: experiment.Live.Services.GrpcPort is not null);
        foreach (StartedService service in servers.Started)
            ServiceContainers.Append(text, servers, service, hostAddress: null);
        text.Append(SecretFiles.Section(servers.Passwords)).Append("\nnetworks:\n  ledger:\n    driver: bridge\n\nvolumes:\n");
        foreach (Container container in experiment.Deployment.Containers)
            text.Append("  ").Append(Volume(container)).Append(": {}\n");
        text.Append("  prometheus-data: {}\n").Append(ServiceContainers.Volumes(servers.Started));
        return text.ToString();
    }

    private static void Head(StringBuilder text, ExperimentDefinition experiment)
    {
        text.Append("# ").Append(QuotedText.OneLine(experiment.Name))
            .Append(": one service for each container of the deployment. README.md says how to start it.\n");
        foreach (string warning in HostNeed.Of(experiment.Deployment).SelectMany(n => n.Warnings()))
            text.Append("# Warning: ").Append(QuotedText.OneLine(warning)).Append('\n');
        foreach (Reservation reservation in experiment.Deployment.Infrastructure)
        {
            text.Append(FormattableString.Invariant($"# Reserved on {QuotedText.OneLine(reservation.Host)}: "))
                .Append(FormattableString.Invariant($"{QuotedText.OneLine(reservation.Name)}, "))
                .Append(FormattableString.Invariant($"{reservation.Cores} cores and {reservation.Memory}"))
                .Append(InfrastructureServices.IsStarted(experiment.Deployment, reservation)
                    ? "; started below.\n" : "; not started here.\n");
        }
        text.Append("name: ").Append(QuotedText.Compose(experiment.Name)).Append("\n\n").Append(FormattableString.Invariant($$"""
            x-node: &node
              image: {{ImageFile.Tag}}
              pull_policy: never
              restart: unless-stopped
              stop_grace_period: 20s
              networks: [ledger]
              secrets: {{SecretFiles.Names([])}}
              cap_drop: [ALL]
              security_opt: ["no-new-privileges:true"]
              ulimits: { nofile: { soft: 65536, hard: 65536 } }
              logging: { driver: json-file, options: { max-size: "10m", max-file: "3" } }


            """).ReplaceLineEndings("\n"));
    }

    private static void Service(
        StringBuilder text, Container container, List<PlannedAddress> nodes, List<PasswordFile> passwords, bool admits)
    {
        text.Append("  ").Append(container.Id).Append(":\n    <<: *node\n")
            .Append("    hostname: ").Append(container.Id).Append('\n')
            .Append("    command: ").Append(Command(nodes, passwords)).Append('\n')
            .Append(passwords.Count > 0 ? $"    secrets: {SecretFiles.Names(passwords)}\n" : "")
            .Append("    volumes:\n      - ./scenario.yaml:/etc/aurigraph/scenario.yaml:ro\n")
            .Append("      - ./").Append(HealthProbe.Path).Append(':').Append(HealthProbe.InContainer).Append(":ro\n")
            .Append("      - ").Append(Volume(container)).Append(':').Append(DataFolder).Append('\n')
            .Append("    ports:\n");
        foreach (int port in nodes.SelectMany(n => admits ? (int[])[n.PeerPort, n.HttpPort] : [n.HttpPort])
            .Concat(nodes.Select(n => n.GrpcPort).OfType<int>()))
            text.Append(FormattableString.Invariant($"      - \"127.0.0.1:{port}:{port}\"\n"));
        text.Append("    healthcheck:\n      test: ").Append(HealthProbe.Command(nodes)).Append('\n')
            .Append(FormattableString.Invariant($"      interval: {HealthProbe.IntervalSeconds(container.Role)}s\n      timeout: 5s\n"))
            .Append(FormattableString.Invariant($"      retries: 3\n      start_period: {HealthProbe.GraceSeconds(container.Role)}s\n"));
        Limits(text, container.Cores, container.Memory);
        text.Append("    labels: { aurigraph.role: ").Append(RoleName.Of(container.Role));
        if (container.Host is { } host)
            text.Append(", aurigraph.host: ").Append(QuotedText.Compose(host));
        if (container.Region is { } region)
            text.Append(", aurigraph.region: ").Append(QuotedText.Compose(region));
        text.Append(" }\n");
    }

    /// <summary>The command of a container with nodes, as a list in Compose syntax.</summary>
    public static string Command(IEnumerable<PlannedAddress> nodes, IEnumerable<PasswordFile> passwords) => QuotedText.ComposeList(
    [
        "node", "--config", "/etc/aurigraph/scenario.yaml", "--data", DataFolder, .. SecretFiles.Options(passwords),
        .. nodes.SelectMany(n => (string[])["--id", n.Node.ToString()]),
    ]);

    /// <summary>Writes the CPU and memory limits. There is no swap: a container that exceeds its memory limit is killed, as in the
    /// scenario.</summary>
    public static void Limits(StringBuilder text, double cores, ByteCount memory) => text
        .Append(FormattableString.Invariant($"    memswap_limit: {memory.Bytes}\n    deploy:\n      resources:\n"))
        .Append(FormattableString.Invariant($"        limits: {{ cpus: \"{cores}\", memory: {memory.Bytes}b }}\n"));

    private static string Volume(Container container) => $"{container.Id}-data";
}
