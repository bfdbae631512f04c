using System.Net;
using Akka.Configuration;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;

namespace Aurigraph.Testbed.Workers;

/// <summary>Builds the Akka configuration of a coordinator or a worker.</summary>
internal static class MemberConfiguration
{
    private const string ForJobs = $$"""
        akka.cluster {
          # Workers keep all cores busy, and pause to collect garbage.
          failure-detector.acceptable-heartbeat-pause = 6s
          downing-provider-class = "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster"
          split-brain-resolver {
            # Only the coordinator counts, so its side survives however many workers are cut off.
            active-strategy = keep-majority
            keep-majority.role = {{MemberSystems.Coordinator}}
            stable-after = 3s
            down-all-when-unstable = off
          }
        }
        """;

    private static readonly string OnOneThread = $"{{ type = Dispatcher, executor = \"{typeof(LoopExecutor).AssemblyQualifiedName}\" }}";

    private static readonly string ForHosts = $$"""
        akka {
          # The cores belong to the nodes, and comparisons of clocks must not wait for the thread pool.
          actor.default-dispatcher {{OnOneThread}}
          actor.internal-dispatcher {{OnOneThread}}
          remote {
            default-remote-dispatcher {{OnOneThread}}
            dot-netty.tcp {
              batching.enabled = off
              server-socket-worker-pool { pool-size-min = 1, pool-size-max = 1 }
              client-socket-worker-pool { pool-size-min = 1, pool-size-max = 1 }
              # Zero lets the system size the buffers, which journals need over long distances.
              send-buffer-size = 0b
              receive-buffer-size = 0b
              connection-timeout = 5s
            }
            # TCP doubles its pause after each lost packet: on a LAN it tries after 13 s, and then only after 26 s. So a connection is
            # replaced after 16 s. No sooner, because a firewall may keep the coordinator from connecting to a host.
            transport-failure-detector { heartbeat-interval = 4s, acceptable-heartbeat-pause = 12s }
            # No actor watches a remote one, so these timers would only wake the process.
            system-message-ack-piggyback-timeout = 10s
            watch-failure-detector { heartbeat-interval = 30s, unreachable-nodes-reaper-interval = 30s }
          }
          # Nothing waits for gossip: the coordinator removes a host when its link ends.
          cluster {
            downing-provider-class = ""
            failure-detector { heartbeat-interval = 5s, acceptable-heartbeat-pause = 30s, monitored-by-nr-of-members = 1 }
            gossip-interval = 5s
            leader-actions-interval = 5s
            unreachable-nodes-reaper-interval = 5s
          }
        }
        """;

    /// <summary>Returns the configuration of a member.</summary>
    /// <param name="listen">Its address.</param>
    /// <param name="role">That of the cluster's workers.</param>
    /// <param name="isCoordinator">Whether it is the coordinator.</param>
    /// <param name="isSecure">Whether members use TLS.</param>
    public static Config Of(IPEndPoint listen, MemberRole role, bool isCoordinator, bool isSecure) => ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = OFF
          stdout-loglevel = OFF
          loggers = []
          log-dead-letters = off
          coordinated-shutdown {
            run-by-clr-shutdown-hook = off
            # An orderly exit waits for gossip with members that may be dead. Members say goodbye themselves.
            run-by-actor-system-terminate = off
            phases.before-service-unbind.recover = off
          }
          actor.provider = cluster
          scheduler.implementation = "{{typeof(PreciseScheduler).AssemblyQualifiedName}}"
          # By default, the pause before a link resumes grows to 30 s during a cut.
          reliable-delivery.consumer-controller.resend-interval-max = 2s
          remote.retry-gate-closed-for = 1s
          remote.flush-wait-on-shutdown = 500ms
          remote.dot-netty.tcp {
            hostname = "{{listen.Address}}"
            port = {{listen.Port}}
            enable-ssl = {{(isSecure ? "on" : "off")}}
          }
          cluster.roles = [{{(isCoordinator ? MemberSystems.Coordinator : "worker")}}]
          cluster.run-coordinated-shutdown-when-down = off
        }
        """).WithFallback(ConfigurationFactory.ParseString(role == MemberRole.Host ? ForHosts : ForJobs))
        .WithFallback(MemberMessages.Settings);
}
