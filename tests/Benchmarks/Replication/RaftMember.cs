using System.Diagnostics;
using System.Net;
using Akka.Actor;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Replication;

/// <summary>A validator as in live nodes, with the same actors, log, sockets and timers, but without accounts, membership changes and HTTP.
/// <see cref="LocalOrigin"/> acts as origin in this process. Bodies travel inside appends, so that a log entry is comparable to one of
/// other Raft implementations.</summary>
internal sealed class RaftMember : IMember
{
    private readonly ActorSystem _system;
    private readonly NodeStorage _storage;
    private readonly SocketNetwork _network;
    private readonly ThreadedCompute _compute;
    private readonly LocalOrigin _origin;
    private readonly CommitProbe _probe;

    private RaftMember(ActorSystem system, NodeStorage storage, SocketNetwork network, ThreadedCompute compute,
        LocalOrigin origin, CommitProbe probe) =>
        (_system, _storage, _network, _compute, _origin, _probe) = (system, storage, network, compute, origin, probe);

    /// <inheritdoc/>
    public bool Leads => _probe.Leads;

    /// <inheritdoc/>
    public long Committed => _probe.CommittedIndex;

    public static async Task<RaftMember> StartAsync(int number, IReadOnlyList<int> ports, string folder, Load load)
    {
        var self = NodeId.Validator(number);
        NodeId[] validators = [.. ports.Select((_, i) => NodeId.Validator(i + 1))];
        NodeSettings settings = OwnSettings.Of(self, validators, LocalOrigin.Id, load);
        NodeStorage storage = StorageProvider.Open(LocalMachine.At(folder), new NodeStorageSettings { Cluster = "comparison", Node = self },
            Break, TimeProvider.System);
        ActorSystem system = NodeActorSystem.Create();
        var compute = new ThreadedCompute(Environment.ProcessorCount, Break);
        var late = new DeferredNetwork();
        var origin = new LocalOrigin(late);
        var probe = new CommitProbe(origin);
        var entry = new NodeEntry(settings, new NodePorts
        {
            Network = origin,
            Log = storage.Log,
            State = storage.State,
            Archive = storage.Archive,
            Compute = compute,
            Memory = new CountedMemory(new ByteCount(8L << 30)),
            Clock = MonotonicClock.Instance,
            Generator = new SeededGenerator((ulong)MonotonicClock.Instance.Now.Nanoseconds).Derive("node", self.Key),
            Probe = probe,
        });
        origin.Bind(entry.Receiver);
        var arrivals = new NodeArrivals(entry.Receiver);
        var network = new SocketNetwork(
            OwnSettings.Network(self, validators, ports) with { Loop = NodeActorSystem.LoopOf(system) }, arrivals, null,
            what => Console.Error.WriteLine($"{self}: {what.Text}"));
        late.Bind(network, network);
        network.Start();
        foreach (NodeId peer in validators.Where(v => v != self))
            network.Connect(peer);
        system.ActorOf(entry.Props, "node");
        await Task.CompletedTask.ConfigureAwait(false);
        return new RaftMember(system, storage, network, compute, origin, probe);
    }

    /// <inheritdoc/>
    public Task<Figures> RunAsync(Load load, string? form, double seconds) => _origin.RunAsync(load, seconds);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync().ConfigureAwait(false);
        await _system.Terminate().ConfigureAwait(false);
        _compute.Dispose();
        await _storage.DisposeAsync().ConfigureAwait(false);
    }

    private static void Break(Exception cause) => Environment.FailFast(cause.ToString());

    /// <summary>Observes leadership and commits.</summary>
    private sealed class CommitProbe(LocalOrigin origin) : INodeProbe
    {
        private long _committed;
        private volatile bool _leads;

        public bool Leads => _leads;

        public long CommittedIndex => Volatile.Read(ref _committed);

        public void On(NodeEvent nodeEvent)
        {
            switch (nodeEvent)
            {
                case LeaderChanged view:
                    _leads = view.Node == view.Leader;
                    break;
                case Committed committed:
                    Volatile.Write(ref _committed, committed.Entries[^1].Index.Value);
                    if (committed.IsLeader)
                        origin.Committed(committed.Entries);
                    break;
                case SnapshotRestored restored:
                    Volatile.Write(ref _committed, restored.State.Applied.Value);
                    break;
                case NodeFailed failed:
                    Break(failed.Cause);
                    break;
                default:
                    break;
            }
        }
    }
}
