using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Gateway;

/// <summary>HAProxy in front of the nodes, with round robin over those that are ready: HTTP from readers goes to business nodes, and
/// gRPC and transactions over HTTP go to the admitting nodes. The question for the status of a transaction goes to the node that admitted
/// it.</summary>
internal static class GatewayConfiguration
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "haproxy/haproxy.cfg";

    private const string Transactions = "/api/v11/transactions";

    /// <summary>The ID is the fifth field of the path. The oldest entries make room, and all take less than 100 MB.</summary>
    private const string StatusRouting = $$"""
            # Only the node that admitted a transaction knows its status, so remember the node for each ID.
            stick-table type string len 33 size 500k expire 24h
            stick store-response res.hdr(Location),field(5,/)
            stick match path,field(5,/),lower if { path_beg {{Transactions}}/ }

        """;

    /// <summary>The content of the file.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="addresses">All nodes.</param>
    /// <param name="listen">The address that the gateway listens on; <c>*</c> for all.</param>
    /// <exception cref="RolloutException">No node admits transactions.</exception>
    public static string Text(ExperimentDefinition experiment, IReadOnlyList<PlannedAddress> addresses, string listen = "*")
    {
        List<PlannedAddress> admitting = [.. addresses.Where(a => a.Node.Role == experiment.Workload.SubmitTo)];
        if (admitting.Count == 0)
            throw new RolloutException(
                "No node admits transactions, so clients have nothing to connect to. " +
                "Add containers of the role that `workload.submitTo` names to the deployment.");
        List<PlannedAddress> business = [.. addresses.Where(a => a.Node.Role == NodeRole.Business)];
        bool readersAdmit = business.Count == 0 || experiment.Workload.SubmitTo == NodeRole.Business;
        string routing = readersAdmit ? "" : $"use_backend transactions if {{ path_beg {Transactions} }}\n    ";
        StringBuilder text = new(FormattableString.Invariant($"""
            # Round robin over the nodes that are ready.
            global
                log stdout format raw local0
                maxconn 8192

            defaults
                log global
                option dontlognull
                timeout connect 5s
                timeout client 60s
                timeout server 60s
                timeout check 5s
                retries 2

            # Names are resolved again, because a restarted container can have another address.
            resolvers containers
                parse-resolv-conf
                hold valid 10s

            frontend readers
                mode http
                bind {listen}:{GatewayPorts.Http}
                {routing}default_backend business

            frontend clients
                mode tcp
                bind {listen}:{GatewayPorts.Clients}
                default_backend admission

            frontend statistics
                mode http
                bind {listen}:{GatewayPorts.Statistics}
                http-request use-service prometheus-exporter if {"{ path /metrics }"}
                stats enable
                stats uri /
                stats refresh 10s


            """).ReplaceLineEndings("\n"));
        Backend(text, "business", "http", business.Count > 0 ? business : admitting, a => a.HttpPort);
        if (!readersAdmit)
            Backend(text.Append('\n'), "transactions", "http", admitting, a => a.HttpPort);
        text.Append(StatusRouting.ReplaceLineEndings("\n"));
        text.Append("\n# A driver names the node that it expects, and every other node refuses it. So there is only one.\n");
        Backend(text, "admission", "tcp", [admitting[0]], a => a.PeerPort);
        if (experiment.Live.Services.GrpcPort is not null)
            Grpc(text, admitting, listen);
        return text.ToString();
    }

    private static void Grpc(StringBuilder text, List<PlannedAddress> admitting, string listen)
    {
        text.Append(FormattableString.Invariant($"""

            # A connection stays with one node, which therefore knows the status of what was submitted over it. Streams may be silent.
            frontend grpc
                mode tcp
                bind {listen}:{GatewayPorts.Grpc}
                timeout client 1h
                default_backend grpc-nodes


            """).ReplaceLineEndings("\n"));
        Backend(text, "grpc-nodes", "tcp", admitting, a => a.GrpcPort!.Value);
        text.Append("    timeout server 1h\n");
    }

    private static void Backend(
        StringBuilder text, string name, string mode, IReadOnlyList<PlannedAddress> nodes, Func<PlannedAddress, int> port)
    {
        text.Append(FormattableString.Invariant($"""
            backend {name}
                mode {mode}
                balance roundrobin
                option httpchk
                http-check send meth GET uri /q/health/ready
                http-check expect status 200
                default-server check inter 5s fall 3 rise 2 maxconn 1024 resolvers containers init-addr libc,none

            """).ReplaceLineEndings("\n"));
        foreach (PlannedAddress node in nodes)
            text.Append(FormattableString.Invariant($"    server {node.Node} {node.Host}:{port(node)} port {node.HttpPort}\n"));
    }
}
