using System.Globalization;
using Aurigraph.Experiment.Faults;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Network;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Simulation.Tests.Network;

/// <summary>Under all faults no message is delivered twice or out of order, every message is accounted for, and no memory is left in
/// use.</summary>
public class ConservationTests
{
    private const int Nodes = 5;

    [Fact]
    [Trait("Category", "property")]
    public void Under_random_sends_crashes_and_cuts_every_message_is_accounted_for()
    {
        Gen.Select(Gen.ULong, Gen.Int[0, 4]).Sample((seed, variant) =>
        {
            var world = new World(seed, variant);
            for (int step = 0; step < 300; step++)
                world.Step();
            world.Finish();
        }, iter: 300);
    }

    [Fact]
    public void Equal_seeds_replay_the_same_history_of_faults()
    {
        string[] histories = Enumerable.Range(0, 2).Select(_ =>
        {
            var world = new World(99, 1);
            for (int step = 0; step < 2_000; step++)
                world.Step();
            world.Finish();
            return world.History;
        }).ToArray();
        Assert.Equal(histories[0], histories[1]);
        Assert.True(histories[0].Length > 1_000);
    }

    [Fact]
    public void A_message_counted_twice_breaks_the_balance_of_the_network()
    {
        NetworkBench bench = new NetworkBench(NetworkBench.With(latencyMs: 1)).Apart(2);
        bench.Send(1, 2, 100);
        bench.Run(10);
        bench.Network.CheckConservation();
        bench.Network.Find(NodeId.Validator(2)).Counts.Received(100);
        InvariantException broken = Assert.Throws<InvariantException>(bench.Network.CheckConservation);
        Assert.Contains("1 messages entered, but 2 are accounted for: 2 done", broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Bytes_missing_in_a_send_buffer_are_found_with_their_connection()
    {
        NetworkBench bench = new NetworkBench(NetworkBench.With(nicBytesPerSecond: 1e6)).Apart(2);
        bench.Send(1, 2, 1_000);
        bench.Send(1, 2, 1_000);
        bench.Network.CheckConservation();
        NetworkNode sender = bench.Network.Find(NodeId.Validator(1));
        sender.Incarnation!.Connections.First().Buffer.Remove(1);
        InvariantException broken = Assert.Throws<InvariantException>(bench.Network.CheckConservation);
        Assert.StartsWith(
            "Control connection from validator-1 to validator-2: the send buffer counts 999 bytes, but 1000 are unsent",
            broken.Message, StringComparison.Ordinal);
    }

    /// <summary>Five nodes in three containers with random actions drawn from a seed.</summary>
    private sealed class World
    {
        private readonly SeededGenerator _generator;
        private readonly bool _isBatched;
        private readonly NetworkBench _bench;
        private readonly CountedMemory?[] _memories = new CountedMemory?[Nodes + 1];
        private readonly List<CountedMemory> _deadMemories = [];
        private readonly List<NetworkFault> _faults = [];
        private readonly int[] _lives = new int[Nodes + 1];
        private readonly List<int> _lifeOfSender = [];
        private readonly HashSet<long> _seen = [];
        private readonly Dictionary<(NodeId From, int Life, NodeId To, TrafficClass Class), long> _last = [];

        public World(ulong seed, int variant)
        {
            _generator = new SeededGenerator(seed);
            _isBatched = variant == 4;
            _bench = new NetworkBench(Model(variant), variant >= 2 ? default : new MessageCosts(20_000, 1), seed);
            _bench.Container("eu", 2, 1, 2);
            _bench.Container("eu", 1, 3, 4);
            _bench.Container("us", 1, 5);
            for (int v = 1; v <= Nodes; v++)
            {
                var to = NodeId.Validator(v);
                _bench.Inbox(v).OnReceive = (from, message, trafficClass) => Check(from, to, message, trafficClass);
                _bench.Crash(v);
                Start(v);
            }
        }

        public string History =>
            string.Join('\n', Enumerable.Range(1, Nodes).SelectMany(v => _bench.Inbox(v).Deliveries).Select(d => d.ToString()));

        public void Step()
        {
            int node = 1 + (int)_generator.NextInt64(Nodes);
            int peer = 1 + (int)_generator.NextInt64(Nodes);
            switch (_generator.NextInt64(40))
            {
                case 0 when _bench.Network.Find(NodeId.Validator(node)).IsConnected:
                    Crash(node);
                    break;
                case 1 or 2 when !_bench.Network.Find(NodeId.Validator(node)).IsConnected:
                    Start(node);
                    break;
                case 3:
                    _faults.Add(_bench.Network.Isolate(NodeId.Validator(node), (TrafficDirection)_generator.NextInt64(3)));
                    break;
                case 4 when node != peer:
                    var latency = new ConstantLatency(new Duration(_generator.NextInt64(5_000_000)));
                    _faults.Add(_bench.Network.Degrade(NodeId.Validator(node), NodeId.Validator(peer),
                        new LinkDegradation(latency, 0.1, null, VirtualTime.Never)));
                    break;
                case 5 or 6 when _faults.Count > 0:
                    int fault = (int)_generator.NextInt64(_faults.Count);
                    _faults[fault].Heal();
                    _faults.RemoveAt(fault);
                    break;
                case < 30 when node != peer:
                    Send(node, peer, 1 + _generator.NextInt64(_generator.NextInt64(4) == 0 ? 200_000 : 2_000),
                        (TrafficClass)_generator.NextInt64(2));
                    break;
                default:
                    _bench.Kernel.RunUntil(_bench.Kernel.Now + new Duration(_generator.NextInt64(10_000_000)));
                    break;
            }
            CheckTotals();
        }

        public void Finish()
        {
            foreach (NetworkFault fault in _faults)
                fault.Heal();
            _bench.Kernel.RunUntil(_bench.Kernel.Now + Duration.FromSeconds(100_000));
            CheckTotals();
            Assert.Equal((0, 0), _bench.Network.CountOnTheirWay());
            Assert.All(_memories.Concat(_deadMemories), m => Assert.Equal(0, m?.Held ?? 0));
            foreach (NetworkContainer container in _bench.Network.Containers)
                Assert.Equal(0, container.Egress.WaitingConnections + container.Ingress.WaitingConnections +
                    container.Local.WaitingConnections);
            // With batching and compression, the network counts bundles and compressed bytes.
            for (int v = 1; v <= Nodes && !_isBatched; v++)
            {
                Totals(v, out TrafficTotals totals);
                Assert.Equal(_bench.Inbox(v).Count, totals.ReceivedMessages);
                Assert.Equal(_bench.Inbox(v).Bytes, totals.ReceivedBytes);
            }
            EveryPairStillWorks();
        }

        private static NetworkModel Model(int variant) => NetworkBench.Ideal with
        {
            Nic = variant == 3 ? Bandwidth.Unlimited : new Bandwidth(2e7),
            Default = new LinkModel(new UniformLatency(new Duration(100_000), new Duration(3_000_000)), 0, Bandwidth.Unlimited),
            Links = [new LinkRule("eu", "us", false,
                new LinkModel(new ConstantLatency(Duration.FromMilliseconds(8)), variant == 1 ? 0.01 : 0,
                    new Bandwidth(variant == 0 ? 5e6 : 5e7)))],
            Local = new LocalLink(new ConstantLatency(Duration.FromMicroseconds(30)),
                variant == 3 ? Bandwidth.Unlimited : new Bandwidth(1e8)),
            Chunk = new ByteCount(10_000),
            Window = new ByteCount(variant == 2 ? 5_000 : 60_000),
            PeerBuffer = new ByteCount(100_000),
            MessageBatching = variant == 4 ? new MessageBatching(Duration.FromMilliseconds(1), 5) : MessageBatching.None,
            Compression = variant == 4 ? new Compression(new ByteCount(1_000), 0.4) : null,
        };

        private void Start(int node)
        {
            _lives[node]++;
            _memories[node] = new CountedMemory(250_000);
            _bench.Start(node, _memories[node]);
        }

        private void Crash(int node)
        {
            _bench.Crash(node);
            Assert.Equal(0, _memories[node]!.Held);
            _deadMemories.Add(_memories[node]!);
        }

        private void Send(int from, int to, long size, TrafficClass trafficClass)
        {
            _lifeOfSender.Add(_lives[from]);
            _bench.Send(from, to, size, trafficClass, _lifeOfSender.Count);
        }

        private void Check(NodeId from, NodeId to, TestMessage message, TrafficClass trafficClass)
        {
            Assert.True(_seen.Add(message.Number),
                string.Create(CultureInfo.InvariantCulture, $"{from} to {to}: {message.Number} came twice"));
            (NodeId from, int, NodeId to, TrafficClass trafficClass) connection = (from, _lifeOfSender[(int)message.Number - 1], to, trafficClass);
            long previous = _last.GetValueOrDefault(connection);
            Assert.True(message.Number > previous,
                string.Create(CultureInfo.InvariantCulture, $"{connection}: {message.Number} after {previous}"));
            _last[connection] = message.Number;
        }

        private void CheckTotals()
        {
            _bench.Network.CheckConservation();
            TrafficTotals sum = default;
            for (int v = 1; v <= Nodes; v++)
            {
                Totals(v, out TrafficTotals t);
                sum = sum with
                {
                    SentMessages = sum.SentMessages + t.SentMessages,
                    SentBytes = sum.SentBytes + t.SentBytes,
                    ReceivedMessages = sum.ReceivedMessages + t.ReceivedMessages,
                    ReceivedBytes = sum.ReceivedBytes + t.ReceivedBytes,
                    LostMessages = sum.LostMessages + t.LostMessages,
                    LostBytes = sum.LostBytes + t.LostBytes,
                };
            }
            (long messages, long bytes) = _bench.Network.CountOnTheirWay();
            Assert.Equal(sum.SentMessages, sum.ReceivedMessages + sum.LostMessages + messages);
            Assert.Equal(sum.SentBytes, sum.ReceivedBytes + sum.LostBytes + bytes);
        }

        private void Totals(int validator, out TrafficTotals totals) => totals = _bench.Network.Find(NodeId.Validator(validator)).Totals;

        private void EveryPairStillWorks()
        {
            for (int v = 1; v <= Nodes; v++)
            {
                if (!_bench.Network.Find(NodeId.Validator(v)).IsConnected)
                    Start(v);
            }
            long before = Enumerable.Range(1, Nodes).Sum(v => _bench.Inbox(v).Count);
            for (int from = 1; from <= Nodes; from++)
            {
                for (int to = 1; to <= Nodes; to++)
                {
                    if (from == to)
                        continue;
                    Send(from, to, 20_000, TrafficClass.Bulk);
                    Send(from, to, 200, TrafficClass.Control);
                }
            }
            _bench.Kernel.RunUntil(_bench.Kernel.Now + Duration.FromSeconds(100_000));
            Assert.Equal(before + (Nodes * (Nodes - 1) * 2), Enumerable.Range(1, Nodes).Sum(v => _bench.Inbox(v).Count));
        }
    }
}
