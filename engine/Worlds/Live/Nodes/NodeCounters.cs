using Aurigraph.Experiment;
using Aurigraph.Live.Disks;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Node;
using Aurigraph.Node.Ports;
using Aurigraph.Storage;
using Aurigraph.Storage.States;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Nodes;

/// <summary>Combines the counters of a node's parts.</summary>
internal sealed class NodeCounters(
    NodeMeter meter, PeerProtocols peers, CountedMemory memory, SocketNetwork network, NodeStorage storage, MembershipView membership,
    NodeId node, DiskBusyTime disk, Container container)
{
    /// <summary>Reads all measurements for the endpoints.</summary>
    public NodeReading Read()
    {
        NetworkCounts counts = network.Counts;
        return meter.Read(node, peers.Position.Current, peers.Readiness.Judge()) with
        {
            Memory = MemoryHeld(),
            SentBytes = Enum.GetValues<TrafficClass>().ToDictionary(
                c => c.ToString().ToLowerInvariant(), c => counts.Lanes.Where(l => l.Class == c).Sum(l => l.SentBytes)),
            ReceivedBytes = Enum.GetValues<TrafficClass>().ToDictionary(
                c => c.ToString().ToLowerInvariant(), c => counts.Lanes.Where(l => l.Class == c).Sum(l => l.ReceivedBytes)),
            RefusedConnections = counts.Refusals.ToDictionary(r => r.Key.ToString().ToLowerInvariant(), r => r.Value),
            WrittenBytes = storage.Counters.BytesWritten,
            Syncs = storage.Counters.Syncs,
            SyncSeconds = storage.Counters.SyncNanoseconds / 1e9,
            SentMessages = counts.Lanes.Sum(l => l.SentMessages),
            Store = StoreUsed(),
            Unreachable = membership.Unreachable,
            Up = membership.Up,
            Protocol = network.Protocol,
        };
    }

    /// <summary>Reads the resources used so far, for the journal. CPU time and resident memory are left to
    /// <see cref="UsageSampler"/>.</summary>
    public UsageSample Sample()
    {
        NetworkCounts counts = network.Counts;
        LaneCounts[] outside = [.. counts.Lanes.Where(lane => !container.Nodes.Contains(lane.Peer))];
        return new UsageSample
        {
            CpuNanoseconds = 0,
            ResidentBytes = 0,
            SentBytes = outside.Sum(l => l.SentBytes),
            ReceivedBytes = outside.Sum(l => l.ReceivedBytes),
            WrittenBytes = storage.Counters.BytesWritten,
            DiskBusyNanoseconds = disk.Read(storage.Counters.BusyNanoseconds),
            Memory = Held(counts),
            Store = StoreUsed(),
            Runtime = new RuntimeUse { WriterNanoseconds = storage.Counters.WriterNanoseconds },
        };
    }

    /// <summary>The node's accounts, with what waits in the queues to its peers.</summary>
    private long[] Held(NetworkCounts counts)
    {
        long[] held = [.. memory.Held];
        held[(int)MemoryAccount.Network] += counts.Lanes.Sum(l => l.QueuedBytes);
        return held;
    }

    private Dictionary<string, long> MemoryHeld()
    {
        long[] held = Held(network.Counts);
        StoreMemory? store = storage.StateMemory();
        Dictionary<string, long> accounts = [];
        foreach (MemoryAccount account in Enum.GetValues<MemoryAccount>())
        {
            long? bytes = account switch
            {
                MemoryAccount.Runtime => null,
                MemoryAccount.StateCache => store?.CacheBytes,
                MemoryAccount.WriteBuffer => store?.WriteBufferBytes,
                _ => held[(int)account],
            };
            if (bytes is { } known)
                accounts[Name(account)] = known;
        }
        return accounts;
    }

    private StoreUse StoreUsed()
    {
        StorageCounters counts = storage.Counters;
        return new(meter.AppliedTransactions, counts.Lookups, counts.DataBlocksRead, counts.OtherBlocksRead, counts.BlockBytesRead);
    }

    private static string Name(MemoryAccount account)
    {
        string name = account.ToString();
        return char.ToLowerInvariant(name[0]) + name[1..];
    }
}
