using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;
using Aurigraph.Units;

namespace Aurigraph.Rollout;

/// <summary>README.md of a rollout: the commands, the files, and what the hosts need.</summary>
internal static class RolloutGuide
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "README.md";

    /// <summary>The content of the file.</summary>
    public static string Text(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, IReadOnlyList<HostPlan> hosts,
        ServicePlan servers, bool hasAuthorityKey)
    {
        Deployment deployment = experiment.Deployment;
        StringBuilder text = new();
        text.Append("# ").Append(QuotedText.Markdown(experiment.Name))
            .Append(FormattableString.Invariant($": {deployment.AllNodes.Count()} nodes in {deployment.Containers.Count} containers\n\n"));
        if (RolloutWarnings.ExposureOf(experiment) is { } exposure)
            text.Append("**Warning.** ").Append(QuotedText.Markdown(exposure)).Append("\n\n");
        if (experiment.Description.Length > 0)
            text.Append(QuotedText.Markdown(experiment.Description)).Append("\n\n");
        text.Append("Generated from a scenario. Do not edit these files; generate them again. ")
            .Append($"{SecretFiles.Path} and .env hold the secret that nodes and drivers prove to each other: keep them to yourself.\n\n");
        string grpc = experiment.Live.Services.GrpcPort is null ? "" : FormattableString.Invariant(
            $"\n| 127.0.0.1:{GatewayPorts.Grpc} | gRPC; a connection goes to the admitting node that has the fewest, and stays there |") +
            "\n| 127.0.0.1:G | one admitting node over gRPC; G is its `grpcPort` there |";
        Commands(text, experiment, Targets(experiment, addresses.Select(a => a with { Host = "127.0.0.1" })), grpc);
        if (hosts.Count > 0)
            text.Append(HostGuide.Text(hosts, Targets(experiment, hosts[0].AllNodes)));
        text.Append(CredentialsGuide.Text(experiment, hasAuthorityKey)).Append(ServiceGuide.Text(servers, hosts.Count > 0));
        Files(text);
        Needs(text, experiment);
        text.Append(KernelSettings.Guide(experiment, TcpBuffers.Of(experiment)));
        Notes(text, experiment);
        return text.ToString();
    }

    private static string Gateway(ExperimentDefinition experiment) =>
        FormattableString.Invariant($"{(ClientTls.IsUsed(experiment) ? "https" : "http")}://127.0.0.1:{GatewayPorts.Http}");

    private static string Trust(ExperimentDefinition experiment) =>
        ClientTls.IsUsed(experiment) && experiment.Live.Certificates is { } files ? $"--cacert {files.Authority} " : "";

    private static void Commands(StringBuilder text, ExperimentDefinition experiment, string targets, string grpc) =>
        text.Append(FormattableString.Invariant($$"""
        ## Start, watch, stop

        You need Compose 2.6 or later. `HOST` is a registry with the official .NET images: Microsoft's own, or your mirror of it.

        ```
        docker build -t {{ImageFile.Tag}} --build-arg REGISTRY=HOST -f Dockerfile {{ImageFile.Context}}
        docker compose up -d                     # all containers
        docker compose ps                        # healthy: all nodes of a container are ready
        curl {{Trust(experiment)}}{{Gateway(experiment)}}/q/health/ready
        {{ProgramName.Text}} drive scenario.yaml --for 30s --target {{targets}}
        docker compose stop validator-container-1   # stops a container; `start` brings it back
        docker compose down                      # keeps the data; -v deletes it
        ```

        **Use `drive` only on a ledger that you will throw away.** It spends from the accounts, and raises their nonces.

        | address on the host | what answers |
        | --- | --- |
        | {{Gateway(experiment)}} | business nodes over HTTP, by round robin |
        | 127.0.0.1:{{GatewayPorts.Clients}} | the first admitting node, for `{{ProgramName.Text}} drive` with this one target |
        | http://127.0.0.1:{{GatewayPorts.Statistics}} | HAProxy statistics |
        | http://127.0.0.1:{{GatewayPorts.Prometheus}} | Prometheus |
        | http://127.0.0.1:{{GatewayPorts.Grafana}} | Grafana, read-only for everyone on this machine |
        | http://127.0.0.1:P | one node over HTTP; P is its `httpPort` in {{RolloutManifest.Path}} |
        | 127.0.0.1:D | one admitting node for `{{ProgramName.Text}} drive`; D is its `driverPort` there |{{grpc}}

        All ports are published on loopback only.


        """).ReplaceLineEndings("\n"));

    private static void Files(StringBuilder text)
    {
        string ports = $"{PlannedAddress.PortsPerNode} consecutive ports: membership, peers and drivers, HTTP";
        text.Append($$"""
        ## Files

        | file | content |
        | --- | --- |
        | docker-compose.yml | one service for each container, with its nodes, CPU and memory limits, health check, volume and ports |
        | Dockerfile, Dockerfile.dockerignore | the image of a node: built with the SDK, run without it by a non-root user |
        | scenario.yaml | the scenario with every key written out and the addresses of its nodes; each node has {{ports}} |
        | {{SecretFiles.Path}}, .env | the secret of the cluster, for drivers and for the containers; only you can read them |
        | probe.sh | the health check: asks every node of a container for `/q/health/ready` |
        | prometheus/prometheus.yml | scrapes `/q/metrics` of every node every 15 s |
        | prometheus/alerts.yml | alert rules, shown under Alerts in Prometheus; add an Alertmanager to be notified |
        | grafana/ | the data source and a dashboard: throughput, finality, CPU, memory, leaders, network and disks |
        | haproxy/haproxy.cfg | spreads clients over the nodes that are ready |
        | {{RolloutManifest.Path}} | nodes, ports and files, for tools |


        """.ReplaceLineEndings("\n"));
    }

    private static void Needs(StringBuilder text, ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        text.Append("## What the hosts need\n\n")
            .Append("| host | containers | core limits | cores available | memory before load | memory limits | memory available |\n")
            .Append("| --- | ---: | ---: | ---: | ---: | ---: | ---: |\n");
        IReadOnlyList<HostNeed> needs = HostNeed.Of(deployment);
        foreach (HostNeed need in needs)
        {
            text.Append(FormattableString.Invariant($"| {(need.Host is { } host ? QuotedText.Markdown(host) : "not stated")} "))
                .Append(FormattableString.Invariant($"| {need.Containers} | {need.CoreLimits:0.##} "))
                .Append(FormattableString.Invariant(
                    $"| {(need.Cores is { } cores ? FormattableString.Invariant($"{cores:0.##}") : "not stated")} "))
                .Append($"| {NumberFormat.Megabytes(need.FixedMemory.Bytes)} | {NumberFormat.Megabytes(need.MemoryLimits.Bytes)} ")
                .Append($"| {(need.Memory is { } memory ? NumberFormat.Megabytes(memory.Bytes) : "not stated")} |\n");
        }
        (double infrastructureCores, ByteCount infrastructureMemory) = InfrastructureServices.Needs(experiment);
        text.Append(FormattableString.Invariant($"\nPrometheus, Grafana and HAProxy may use another {infrastructureCores:0.##} cores "))
            .Append($"and {NumberFormat.Megabytes(infrastructureMemory.Bytes)}. ")
            .Append("The available amounts do not include what the scenario reserves for infrastructure.\n\n");
        foreach (string warning in needs.SelectMany(n => n.Warnings()))
            text.Append("- **Warning.** ").Append(QuotedText.Markdown(warning)).Append('\n');
        text.Append('\n');
    }

    private static void Notes(StringBuilder text, ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        text.Append("## What differs from the scenario\n\n");
        bool hasAddresses = deployment.Hosts.Any(h => h.Address is not null);
        if (hasAddresses)
            text.Append("This is about the docker-compose.yml beside this file. The files in hosts/ pin cores and use the real hosts.\n\n");
        double gateway = InfrastructureServices.Limits(experiment, ClientTraffic.GatewayName).Cores;
        int cores = Math.Max(deployment.Containers.Max(c => c.WholeCores), (int)Math.Ceiling(gateway));
        text.Append("- CPU limits are quotas. The container engine rejects a quota above the number of cores of the machine, ")
            .Append(FormattableString.Invariant($"so the machine needs at least {cores}.\n"));
        if (deployment.Containers.Any(c => c.CpuLimit == CpuLimit.Pinned))
            text.Append("- Containers with pinned cores (`cpuLimit: pinned`) also get a quota, since the free cores are not known. ")
                .Append("Add `cpuset` to their services to pin them.\n");
        if (deployment.QuotaPeriod != Duration.FromMilliseconds(100))
            text.Append("- The quota period is the engine's 100 ms instead of ").Append(deployment.QuotaPeriod).Append(".\n");
        if (deployment.Containers.Any(c => c.Processes > 1))
            text.Append("- The nodes of a container share one process, even if the scenario gives each its own (`process: node`).\n");
        if (deployment.Hosts.Count > 1 || deployment.Containers.Any(c => c.Region is not null))
            text.Append("- All containers start on the machine where you run the commands. Labels name their host and region in the ")
                .Append("scenario. Their network is the machine's bridge, without the latencies of the scenario.\n");
        if (deployment.Gateways.Count > 1)
            text.Append("- One gateway starts instead of ").Append(deployment.Gateways.Count).Append(".\n");
        if (deployment.Hosts.Any(h => h.DataPath is not null) || deployment.Containers.Any(c => c.Volume is not null))
            text.Append("- All data is in volumes of the container engine, whatever `dataPath` and `volume` say.\n");
        if (!hasAddresses)
            text.Append("- For a Compose file, systemd units and start scripts per host, give each host an address with the key ")
                .Append("`deployment.hosts[].address`, and each container its `host`.\n");
        (double Cores, ByteCount Memory) grafana = InfrastructureServices.Limits(experiment, "grafana");
        if (deployment.Infrastructure.Any(r => r.Name == "grafana" && (r.Cores < grafana.Cores || r.Memory < grafana.Memory)))
            text.Append("- Grafana may use more than is reserved for it, because it needs at least a core and 512 MB.\n");
        List<Reservation> absent = [.. deployment.Infrastructure.Where(r => !InfrastructureServices.IsStarted(deployment, r))];
        if (absent.Count > 0)
            text.Append("- Reserved but not started: ")
                .Append(QuotedText.Markdown(string.Join(", ", absent.Select(r => r.Name)))).Append(".\n");
        foreach (string warning in RolloutWarnings.Of(experiment))
            text.Append("- ").Append(QuotedText.Markdown(warning)).Append('\n');
        text.Append($"- The containers generate no load. `{ProgramName.Text} drive` sends it and measures finality by its own clock. ")
            .Append("The finality that nodes report (`aurigraph_finality_seconds`) counts from the arrival of a transaction.\n");
    }

    /// <summary>All admitting nodes as targets for a driver, which sends the whole load to those that it is given.</summary>
    private static string Targets(ExperimentDefinition experiment, IEnumerable<PlannedAddress> addresses) => string.Join(
        ',', addresses.Where(a => a.Node.Role == experiment.Workload.SubmitTo)
            .Select(a => FormattableString.Invariant($"{a.Node}={a.Host}:{a.PeerPort}")));
}
