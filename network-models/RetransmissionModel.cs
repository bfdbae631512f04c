using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>The packets and timers of TCP, as Linux sets them. <see cref="LossRecovery"/> applies them to a connection.</summary>
public sealed record RetransmissionModel
{
    private const int TrainPacketsMin = 2;

    /// <summary>TCP with the default values below.</summary>
    public static RetransmissionModel Tcp { get; } = new();

    /// <summary>Payload of a full packet on Ethernet: 1,500 bytes minus 40 for IPv4 and TCP headers.</summary>
    public static ByteCount EthernetSegment => new(1_460);

    /// <summary>Payload of a full packet; above zero.</summary>
    public ByteCount SegmentSize { get; init => field = new(AtLeastOne(value.Bytes, nameof(SegmentSize))); } = EthernetSegment;

    /// <summary>What the first timeout adds to the round trip; above zero. 200 ms as in Linux.</summary>
    public Duration MinimumTimeout { get; init => field = new(AtLeastOne(value.Nanoseconds, nameof(MinimumTimeout))); } =
        Duration.FromMilliseconds(200);

    /// <summary>The longest timeout; above zero. Takes precedence over the shortest. 60 s, the lowest maximum that RFC 6298
    /// allows.</summary>
    public Duration MaximumTimeout { get; init => field = new(AtLeastOne(value.Nanoseconds, nameof(MaximumTimeout))); } =
        Duration.FromSeconds(60);

    /// <summary>What a short timer adds to the time that it is set for; above zero. Linux adds 2 ms and rounds up to its tick, which is
    /// 4 ms at 250 Hz.</summary>
    public Duration TimerSlack { get; init => field = new(AtLeastOne(value.Nanoseconds, nameof(TimerSlack))); } =
        Duration.FromMilliseconds(4);

    /// <summary>How many copies of a packet can be lost in a row, 15 as in Linux; the next one arrives. Above zero.</summary>
    public int MaximumRepeats { get; init => field = (int)AtLeastOne(value, nameof(MaximumRepeats)); } = 15;

    /// <summary>For how long a connection sends packets back to back before another one can get the line; above zero. Linux hands a NIC
    /// what the connection sends in a millisecond (TCP small queues, and the sizing of segmentation offload).</summary>
    public Duration TrainTime { get; init => field = new(AtLeastOne(value.Nanoseconds, nameof(TrainTime))); } =
        Duration.FromMilliseconds(1);

    /// <summary>How long such a train of packets occupies a line. It has at least two packets, as in Linux.</summary>
    public Duration TrainTimeAt(Bandwidth line) =>
        Duration.Max(TrainTime, line.TimeFor(new ByteCount(TrainPacketsMin * SegmentSize.Bytes)));

    /// <summary>How many packets a message needs; an empty message needs one.</summary>
    public long PacketsFor(ByteCount bytes) =>
        Math.Max(1, (bytes.Bytes / SegmentSize.Bytes) + (bytes.Bytes % SegmentSize.Bytes == 0 ? 0 : 1));

    /// <summary>The retransmission timeout after it has expired a number of times: it doubles each time (RFC 6298, section 5).</summary>
    internal Duration TimeoutAfter(int expired, Duration roundTrip)
    {
        Duration timeout = MinimumTimeout + roundTrip;
        for (int i = 0; i < expired && timeout < MaximumTimeout; i++)
            timeout *= 2;
        return Duration.Min(MaximumTimeout, timeout);
    }

    /// <summary>How often in a row the unluckiest of several packets is lost: at least k times with probability 1 - (1 - loss^k)^packets,
    /// which is when an exponential draw is below -packets log(1 - loss^k).</summary>
    internal int LossesInARow(long packets, double loss, SeededGenerator generator)
    {
        double draw = generator.NextStandardExponential();
        double allLost = loss;
        int losses = 0;
        while (losses < MaximumRepeats && draw < -packets * DeterministicMath.Log(1 - allLost))
        {
            losses++;
            allLost *= loss;
        }
        return losses;
    }

    private static long AtLeastOne(long value, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(value, name);
        return value;
    }
}
