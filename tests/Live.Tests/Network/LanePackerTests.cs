using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Packing;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class LanePackerTests : IArrivals
{
    private const int FrameMax = 100_000;

    private static readonly NodeId From = NodeId.Validator(1), To = NodeId.Validator(2);
    private static readonly long MessageBytes = Message(0).WireSize;

    private readonly List<Action> _timers = [];
    private readonly List<long> _arrived = [];
    private readonly SendQueue _queue = new(100 * MessageBytes);

    [Fact]
    public void Messages_wait_for_the_timer_of_their_own_bundle_or_until_there_are_enough()
    {
        LanePacker packer = Packer(most: 3, compressesFrom: null);

        Send(packer, 1, 2);
        Assert.Empty(Deliver());
        Send(packer, 3, 4);
        _timers[0]();
        Assert.Equal([1, 2, 3], Deliver());
        _timers[1]();
        Assert.Equal([1, 2, 3, 4], Deliver());
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(50_000, false)]
    public void A_bundle_is_compressed_if_it_is_large(long from, bool isCompressed)
    {
        Send(Packer(most: 50, new ByteCount(from)), 1, 50);

        Assert.Equal(isCompressed, _queue.Counts.Queued < 50 * MessageBytes);
        Assert.Equal(Enumerable.Range(1, 50).Select(n => (long)n), Deliver());
    }

    [Fact]
    public void Messages_that_wait_count_towards_the_bound_and_a_refused_sender_hears_of_room()
    {
        LanePacker packer = Packer(most: 1_000, compressesFrom: null);
        Send(packer, 1, 100);

        Assert.Equal(SendResult.Full, packer.Send(Message(101)));
        Assert.Equal(100, Deliver().Count);
        Assert.True(_queue.TakeDrainedNotice());
    }

    [Fact]
    public void Damage_to_a_compressed_frame_ends_the_connection_or_changes_nothing()
    {
        Send(Packer(most: 20, new ByteCount(1)), 1, 20);
        byte[] frame = Taken();

        for (int bit = 8 * ClientConnection.FrameHeader; bit < 8 * frame.Length; bit++)
        {
            byte[] damaged = [.. frame];
            damaged[bit / 8] ^= (byte)(1 << (bit % 8));
            _arrived.Clear();
            if (Record.Exception(() => Receive(damaged)) is { } refusal)
                Assert.IsType<ConnectionException>(refusal);
            Assert.Equal(Enumerable.Range(1, _arrived.Count).Select(n => (long)n), _arrived);
        }
    }

    void IArrivals.Arrived(in Arrival arrival) => _arrived.Add(((CommitQuery)arrival.Message).AskedAt.Nanoseconds);

    void IArrivals.Drained(NodeId peer, TrafficClass trafficClass) => Assert.Fail("The receiver sends nothing.");

    private static CommitQuery Message(long number) => new(new VirtualTime(number), servesClients: false);

    private static void Send(LanePacker packer, int first, int last)
    {
        for (int number = first; number <= last; number++)
            Assert.Equal(SendResult.Accepted, packer.Send(Message(number)));
    }

    private LanePacker Packer(int most, ByteCount? compressesFrom)
    {
        var batching = new MessageBatching(Duration.FromMilliseconds(5), most);
        var options = new PackingOptions(batching, compressesFrom, (_, flush) => _timers.Add(flush));
        var network = new SocketNetworkOptions { Self = From, Cluster = "test", ScenarioDigest = default };
        return new LanePacker(network, options, To, TrafficClass.Control, _queue);
    }

    private byte[] Taken()
    {
        List<ArraySegment<byte>> pieces = [];
        _queue.Take(long.MaxValue, pieces);
        byte[] bytes = [.. pieces.SelectMany(piece => piece)];
        _queue.Sent();
        return bytes;
    }

    private List<long> Deliver()
    {
        Receive(Taken());
        return _arrived;
    }

    private void Receive(Memory<byte> frames)
    {
        var lane = new IncomingLane(From, To, TrafficClass.Control, FrameMax, new LaneTally(), this)
        {
            Noticed = _ => Assert.Fail("No notice was sent."),
        };
        for (int length; !frames.IsEmpty; frames = frames[length..])
        {
            length = lane.LengthOf(frames.Span);
            lane.Take(frames[..length], isOwned: false, new CreditLedger(FrameMax, () => { }), early: 0);
        }
    }
}
