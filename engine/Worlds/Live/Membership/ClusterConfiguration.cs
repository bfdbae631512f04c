using System.Globalization;
using Akka.Configuration;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Threads;
using Aurigraph.Units;

namespace Aurigraph.Live.Membership;

/// <summary>Builds the configuration of Akka.Cluster, which only tracks members. Messages between nodes do not use it.</summary>
/// <remarks>Consensus has its own timeouts, so membership need not react fast, and its messages are most of what an idle process does.
/// A killed process is noticed after some 8 s and removed by the majority 10 s later.</remarks>
internal static class ClusterConfiguration
{
    private const int SeedsMax = 6;

    /// <summary>Name of every member's actor system. Cluster addresses contain it.</summary>
    public const string SystemName = "aurigraph";

    /// <summary>Cluster role that says that a member runs a node.</summary>
    public static string RoleOf(NodeId node) => $"node-{node}";

    /// <summary>The nodes through whose ports members join: the first of several containers, taking the roles in turn. A process listens
    /// on the port of its first node. The first seed founds the cluster if no other seed is a member.</summary>
    public static IEnumerable<NodeId> Seeds(Deployment deployment) => deployment.Containers
        .GroupBy(c => c.Role)
        .SelectMany(role => role.Select((container, place) => (Place: place, Node: container.Nodes[0])))
        .OrderBy(seed => seed.Place).ThenBy(seed => seed.Node)
        .Take(SeedsMax)
        .Select(seed => seed.Node);

    /// <summary>Returns the configuration of a process.</summary>
    /// <param name="options">Its settings.</param>
    /// <param name="nodes">The nodes of the process, in order.</param>
    /// <param name="addresses">Addresses of all nodes.</param>
    /// <param name="isSecure">Whether members use TLS.</param>
    public static Config Of(NodeHostOptions options, IReadOnlyList<NodeId> nodes, AddressBook addresses, bool isSecure)
    {
        ExperimentDefinition experiment = options.Experiment;
        string protocol = isSecure ? "akka.ssl.tcp" : "akka.tcp";
        NodeAddress own = addresses.Membership(nodes[0]);
        IEnumerable<string> seeds = Seeds(experiment.Deployment)
            .Select(addresses.Membership)
            .Select(a => $"\"{protocol}://{SystemName}@{a.Host}:{a.Port.ToString(CultureInfo.InvariantCulture)}\"");
        // The sockets of members use the thread pool, which is under the quota of a slowed container. So their messages slow down too.
        string Slowed(int seconds) => FormattableString.Invariant($"{Math.Round(seconds * 1e3 * experiment.Live.HardwareSlowdown)}ms");
        return ConfigurationFactory.ParseString($$"""
            akka {
              actor.provider = cluster
              scheduler.thread-name = membership
              coordinated-shutdown.run-by-actor-system-terminate = {{(options.EndsWithNetwork ? "off" : "on")}}
              remote {
                log-remote-lifecycle-events = off
                default-remote-dispatcher { type = Dispatcher, executor = "{{typeof(LoopExecutor).AssemblyQualifiedName}}" }
                transport-failure-detector.heartbeat-interval = 30s
                dot-netty.tcp {
                  hostname = "{{experiment.Live.Listen}}"
                  public-hostname = "{{own.Host}}"
                  port = {{own.Port}}
                  enable-ssl = {{(isSecure ? "on" : "off")}}
                  maximum-frame-size = 128000b
                  batching.enabled = off
                  server-socket-worker-pool { pool-size-min = 1, pool-size-max = 1 }
                  client-socket-worker-pool { pool-size-min = 1, pool-size-max = 1 }
                }
                watch-failure-detector { heartbeat-interval = 30s, unreachable-nodes-reaper-interval = 30s }
              }
              cluster {
                seed-nodes = [{{string.Join(", ", seeds)}}]
                roles = [{{string.Join(", ", nodes.Select(n => $"\"{RoleOf(n)}\""))}}]
                log-info = off
                failure-detector.heartbeat-interval = {{Slowed(2)}}
                failure-detector.acceptable-heartbeat-pause = {{Slowed(5)}}
                failure-detector.monitored-by-nr-of-members = 2
                unreachable-nodes-reaper-interval = {{Slowed(2)}}
                leader-actions-interval = {{Slowed(2)}}
                gossip-interval = {{Slowed(3)}}
                downing-provider-class = "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster"
                split-brain-resolver.active-strategy = keep-majority
                split-brain-resolver.stable-after = {{Slowed(10)}}
                # On an overloaded machine, members come and go. That is no reason to remove all of them.
                split-brain-resolver.down-all-when-unstable = off
                seed-node-timeout = 2s
              }
            }
            """).WithFallback(MemberMessages.Settings).WithFallback(NodeActorSystem.Settings);
    }
}
