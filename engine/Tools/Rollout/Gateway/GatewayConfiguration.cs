using System.Net;
using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Gateway;

/// <summary>HAProxy in front of the nodes that are ready: HTTP from readers goes to business nodes, and gRPC and transactions over HTTP
/// go to the admitting nodes. A connection that fails is tried at another node, and those of a node that fails its
/// <see cref="GatewayChecks"/> are ended. The question for the status of a transaction goes to the node that admitted it. The gateway
/// adds no token: it passes on that of the client.</summary>
internal sealed class GatewayConfiguration
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "haproxy/haproxy.cfg";

    /// <summary>The most threads that HAProxy runs in one group.</summary>
    private const int ThreadsMax = 64;

    private const string Transactions = "/api/v11/transactions";
    private const string AsksForStatus = $"METH_GET {{ path_beg {Transactions}/ }}";

    /// <summary>The ID is the fifth field of the path. The oldest entries make room, and all take less than 100 MB.</summary>
    private const string StatusTable = """
            # The node that admitted a transaction knows its status first, so remember the node for each ID.
            stick-table type string len 33 size 500k expire 24h
            stick store-response res.hdr(Location),field(5,/)

        """;

    private const string Resolvers = """
        # Names are resolved again, because a restarted container can have another address.
        resolvers containers
            parse-resolv-conf
            hold valid 10s


        """;

    private static readonly string Checks =
        Invariant($"check inter {GatewayChecks.Interval.Milliseconds}ms fall {GatewayChecks.Failures} rise {GatewayChecks.Passes}")
        + " on-marked-down shutdown-sessions";

    private readonly StringBuilder _text = new();
    private readonly ExperimentDefinition _experiment;
    private readonly PlacedGateway? _placed;

    private GatewayConfiguration(ExperimentDefinition experiment, PlacedGateway? placed) => (_experiment, _placed) = (experiment, placed);

    private bool IsOnHost => _placed is not null;

    /// <summary>On a host, no container network stands between the gateway and the interfaces.</summary>
    private string Listen => _placed?.Private ?? "*";

    /// <summary>The name server alone does not know what /etc/hosts and search domains add to the names of hosts, so those are left to
    /// the C library. Containers have one address for several nodes, which HAProxy would give to only one of them.</summary>
    private string Resolution =>
        (IsOnHost ? "" : "resolvers containers resolve-prefer ipv4 resolve-opts allow-dup-ip ") + "init-addr libc,none";

    /// <summary>The content of the file.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    /// <param name="addresses">All nodes.</param>
    /// <param name="placed">The gateway on its host; null for that of the combined Compose file.</param>
    /// <exception cref="RolloutException">No node admits transactions.</exception>
    public static string Text(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, PlacedGateway? placed = null) =>
        new GatewayConfiguration(experiment, placed).Write(addresses);

    private string Write(IReadOnlyList<PlannedAddress> addresses)
    {
        List<PlannedAddress> admitting = [.. addresses.Where(a => a.Node.Role == _experiment.Workload.SubmitTo)];
        if (admitting.Count == 0)
            throw new RolloutException(
                "No node admits transactions, so clients have nothing to connect to. " +
                "Add containers of the role that `workload.submitTo` names to the deployment.");
        Head();
        Frontends();
        if (_experiment.Live.Certificates is not { } files)
            Readers("", ForClients(GatewayPorts.Http), addresses, encrypts: false);
        else if (ClientTls.IsRequired(_experiment))
            Readers("", ForClients(GatewayPorts.Http, $" ssl crt {files.Certificate}"), addresses, encrypts: true);
        else
            ReadersWithAndWithoutTls(files, addresses);
        _text.Append("\n# A driver names the node that it expects, and every other node refuses it. So there is only one.");
        Backend("admission", "tcp", [admitting[0]], a => a.PeerPort);
        if (_experiment.Live.Services.GrpcPort is not null)
            Grpc(admitting);
        return _text.ToString().ReplaceLineEndings("\n");
    }

    private void Head()
    {
        double cores = InfrastructureServices.Limits(_experiment, ClientTraffic.GatewayName, _placed?.Host).Cores;
        _text.Append(Invariant($"""
            # Spreads clients over the nodes that are ready, and ends the connections of the others.
            global
                # Servers that come and go. The level info would add a line for each request.
                log stdout format raw local0 notice
                maxconn 8192
                # A thread for each CPU of the machine would use up the quota early in each period, and then stall.
                nbthread {Math.Clamp(Math.Ceiling(cores), 1, ThreadsMax)}

            """));
        if (_experiment.Live.Certificates is not null)
            _text.Append($$"""
                    # systemd names the folder with the certificates. Compose has a fixed one.
                    presetenv CREDENTIALS_DIRECTORY {{CredentialFile.ContainerFolder}}
                    ca-base "${CREDENTIALS_DIRECTORY}"
                    crt-base "${CREDENTIALS_DIRECTORY}"

                """);
        _text.Append(Invariant($"""

            defaults
                log global
                option dontlognull
                timeout connect 5s
                timeout client 60s
                timeout server 60s
                timeout check {GatewayChecks.AnswerTimeout.Milliseconds}ms
                retries 2


            """)).Append(IsOnHost ? "" : Resolvers);
    }

    /// <summary>One port takes both, so that clients can move to TLS one by one. While a network is being closed, some nodes have no
    /// certificate yet, so plain text stays plain.</summary>
    private void ReadersWithAndWithoutTls(CertificateFiles files, IReadOnlyList<PlannedAddress> addresses)
    {
        string inner = $"abns@aurigraph-{_placed?.Private ?? "bridge"}";
        _text.Append($$"""

            # Tells TLS from plain text by the first byte, and passes the connection on within this process.
            frontend entrance
                mode tcp
                {{ForClients(GatewayPorts.Http)}}
                tcp-request inspect-delay 60s
                tcp-request content accept if { req.len gt 0 }
                use_backend with-tls if { req.payload(0,1) -m bin 16 }
                default_backend without-tls

            backend with-tls
                mode tcp
                server readers {{inner}}-tls

            backend without-tls
                mode tcp
                server readers {{inner}}-plain

            """);
        string tls = $"bind {inner}-tls ssl crt {files.Certificate}", plain = $"bind {inner}-plain";
        bool isClosing = _experiment.Live.Access == ClientAccess.Closing;
        Readers("", isClosing ? tls : $"{tls}\n    {plain}", addresses, encrypts: true);
        if (isClosing)
            Readers("-plain", plain, addresses, encrypts: false);
    }

    /// <summary>A frontend for HTTP, and its backends. All their names end with the suffix.</summary>
    private void Readers(string suffix, string binds, IReadOnlyList<PlannedAddress> addresses, bool encrypts)
    {
        List<PlannedAddress> admitting = [.. addresses.Where(a => a.Node.Role == _experiment.Workload.SubmitTo)];
        List<PlannedAddress> business = [.. addresses.Where(a => a.Node.Role == NodeRole.Business)];
        bool readersAdmit = business.Count == 0 || _experiment.Workload.SubmitTo == NodeRole.Business;
        bool sharesStatuses = _experiment.Live.Services.Redis is not null
            || StartedService.Of(_experiment.Deployment).Any(s => s.Name == StartedService.Redis.Name);
        string routing = (sharesStatuses ? "" : $"use_backend statuses{suffix} if {AsksForStatus}\n    ")
            + (readersAdmit ? "" : $"use_backend transactions{suffix} if {{ path_beg {Transactions} }}\n    ");
        _text.Append($"""

            frontend readers{suffix}
                mode http
                {binds}
                {routing}default_backend business{suffix}

            """);
        Backend($"business{suffix}", "http", business.Count > 0 ? business : admitting, a => a.HttpPort, encrypts);
        if (!readersAdmit)
            Backend($"transactions{suffix}", "http", admitting, a => a.HttpPort, encrypts);
        _text.Append(StatusTable);
        if (sharesStatuses)
            _text.Append($"    stick match path,field(5,/),lower if {AsksForStatus}\n");
        else
            Statuses($"statuses{suffix}", (readersAdmit ? "business" : "transactions") + suffix, admitting, encrypts);
    }

    private void Frontends()
    {
        _text.Append(Invariant($$"""
            frontend clients
                mode tcp
                bind {{Listen}}:{{GatewayPorts.Clients}}
                default_backend admission

            frontend statistics
                mode http
                bind {{Listen}}:{{GatewayPorts.Statistics}}
                http-request use-service prometheus-exporter if { path /metrics }
                stats enable
                stats uri /
                stats refresh 10s

            """));
        if (_placed is { ScrapedFrom: { } prometheus })
            Metrics(_placed.Address, prometheus);
    }

    private string ForClients(int port, string options = "") =>
        string.Join("\n    ", (_placed?.ForClients ?? [Listen]).Select(address => Bind(address, port) + options));

    /// <summary>Nodes use the IPv4 address behind a name, so the gateway does too.</summary>
    private static string Bind(string address, int port) =>
        Invariant($"bind {(address is "*" || IPAddress.TryParse(address, out _) ? "" : "ipv4@")}{address}:{port}");

    /// <summary>HAProxy would not start while the name of a source has no address, which may be because that host is lost. So only an
    /// address is checked. Connections within one machine come from any address of loopback.</summary>
    private void Metrics(string address, string prometheus)
    {
        string guard = IPAddress.TryParse(prometheus, out IPAddress? source) && !IPAddress.IsLoopback(source)
            ? $"\n    tcp-request connection reject unless {{ src {prometheus} }}" : "";
        _text.Append($$"""

            # Only the metrics, for Prometheus on another host.
            frontend metrics
                mode http
                {{Bind(address, GatewayPorts.Metrics)}}{{guard}}
                http-request deny unless { path /metrics }
                http-request use-service prometheus-exporter

            """);
    }

    private void Statuses(string name, string admitted, List<PlannedAddress> admitting, bool encrypts)
    {
        _text.Append($"""

            # Another node would say that the transaction does not exist. So the question stays with its node, also if that is down.
            backend {name}
                mode http
                balance roundrobin
                option persist
                timeout server 5s
                stick match path,field(5,/),lower table {admitted}
                default-server maxconn 1024 {Resolution}

            """);
        foreach (PlannedAddress node in admitting)
        {
            string tls = encrypts ? TlsTo(node) : "";
            _text.Append(Invariant($"    server {node.Node} {node.Host}:{node.HttpPort} track {admitted}/{node.Node}{tls}\n"));
        }
    }

    private void Grpc(List<PlannedAddress> admitting)
    {
        _text.Append(Invariant($"""

            # A connection stays with one node, which therefore knows the status of what was submitted over it. Streams may be silent.
            # Connections last long, so a new one goes to the node that has the fewest, such as one that has just returned.
            frontend grpc
                mode tcp
                {ForClients(GatewayPorts.Grpc)}
                timeout client 1h
                default_backend grpc-nodes

            """));
        // Dead nodes have the fewest connections. With two of them, retries would go from one to the other until the checks fail.
        string observing = admitting.Count > 2 ? Invariant($" observe layer4 error-limit {GatewayChecks.Failures} on-error mark-down") : "";
        Backend("grpc-nodes", "tcp", admitting, a => a.GrpcPort!.Value, encrypts: false, balance: "leastconn", observing);
        _text.Append("    timeout server 1h\n");
    }

    /// <summary>The nodes of a container or host die together, and other requests move the round robin on. So there are more retries
    /// than nodes.</summary>
    private void Backend(
        string name, string mode, List<PlannedAddress> nodes, Func<PlannedAddress, int> port, bool encrypts = false,
        string balance = "roundrobin", string observing = "")
    {
        _text.Append(Invariant($"""

            backend {name}
                mode {mode}
                balance {balance}
                option redispatch 1
                retries {2 * nodes.Count}
                option httpchk
                http-check send meth GET uri /q/health/ready
                http-check expect status 200
                default-server {Checks}{observing} maxconn 1024 {Resolution}

            """));
        foreach (PlannedAddress node in nodes)
        {
            string tls = encrypts ? TlsTo(node) : "";
            _text.Append(Invariant($"    server {node.Node} {node.Host}:{port(node)} port {node.HttpPort}{tls}\n"));
        }
    }

    /// <summary>Requests carry the token, so the gateway makes sure that it talks to the node.</summary>
    private string TlsTo(PlannedAddress node) =>
        $" ssl verify required ca-file {_experiment.Live.Certificates!.Authority} verifyhost {node.Node}";
}
