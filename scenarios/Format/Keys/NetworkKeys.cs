using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>network</c>.</summary>
internal static class NetworkKeys
{
    /// <summary>Most links in a network, including those of its latency matrix.</summary>
    public const int MaxLinks = 10_000;

    public static readonly Key<Either<Duration>> DefaultLatency = new("latency", LatencyKeys.Latency,
        "One-way latency between containers, drawn for each message.") { Default = "0.25ms" };
    public static readonly Key<double> DefaultLoss = new("loss", Quantities.Probability.Below(1),
        "Probability that a packet is lost.") { Default = "0" };
    public static readonly Key<Bandwidth> DefaultBandwidth = new("bandwidth", Quantities.NetworkBandwidth,
        "Bandwidth in each direction, shared by all traffic of the link.") { Default = "unlimited" };
    public static readonly GroupShape DefaultLink = new("the default link", DefaultLatency, DefaultLoss, DefaultBandwidth) { Flow = true };

    public static readonly Key<Either<Duration>> LocalLatency = new("latency", LatencyKeys.Latency,
        "One-way latency within a container.") { Default = "30us" };
    public static readonly Key<Bandwidth> LocalBandwidth = new("bandwidth", Quantities.NetworkBandwidth,
        "Bandwidth within a container, shared by all its local traffic. Local traffic does not use the NIC.") { Default = "25Gbps" };
    public static readonly GroupShape LocalLink = new("the local link", LocalLatency, LocalBandwidth) { Flow = true };

    public static readonly Key<string> From = new("from", TextShape.Place, "Region or node at one end.") { IsRequired = true };
    public static readonly Key<string> To = new("to", TextShape.Place, "Region or node at the other end.") { IsRequired = true };
    public static readonly Key<bool> OneWay = new("oneWay", new SwitchShape(),
        "Whether the link applies only to traffic from `from` to `to`.") { Default = "false" };
    public static readonly Key<Either<Duration>> Latency = new("latency", LatencyKeys.Latency,
        "One-way latency.") { DefaultNote = "from `default`" };
    public static readonly Key<double> Loss = new("loss", Quantities.Probability.Below(1),
        "Probability that a packet is lost.") { DefaultNote = "from `default`" };
    public static readonly Key<Bandwidth> LinkBandwidth = new("bandwidth", Quantities.NetworkBandwidth,
        "Bandwidth in each direction, shared by all traffic of the link.") { DefaultNote = "from `default`" };
    public static readonly GroupShape Link = new("a link", From, To, OneWay, Latency, Loss, LinkBandwidth) { Flow = true };

    public static readonly Key<Duration> MessageDelay = new("maxDelay", Quantities.Time,
        "Longest time that a message waits for others of its class to the same peer. Heartbeats and votes wait, too. " +
        "A full chunk is sent at once. 0: no message waits.") { Default = "0ms" };
    public static readonly Key<int> MessageCount = new("maxMessages", Quantities.Count.Between(1, 1_000_000),
        "Most messages that are sent as one. Together they cost one `messageConstant`, plus the bytes of all.") { Default = "100" };
    public static readonly GroupShape MessageBatchingGroup = new("the messageBatching group", MessageDelay, MessageCount) { Flow = true };

    public static readonly Key<string> Codec = new("codec", new ChoiceShape<string>(("none", "none"), ("snappy", "snappy")),
        "Compression of messages. It costs CPU time: `compressPerByte` and `decompressPerByte`.") { Default = "none" };
    public static readonly Key<ByteCount> Above = new("above", Quantities.Size,
        "Size of the smallest messages that are compressed.") { Default = "1024B" };
    public static readonly Key<double> Ratio = new("ratio", Quantities.Probability.Positive(),
        "Compressed size divided by original size. It does not apply to signatures and hashes, which keep their size.") { Default = "0.6" };
    public static readonly GroupShape CompressionGroup = new("the compression group", Codec, Above, Ratio) { Flow = true };

    public static readonly Key<Bandwidth> Nic = new("nic", Quantities.NetworkBandwidth,
        "NIC bandwidth of a container, in each direction.") { Default = "unlimited" };
    public static readonly Key<KeyValues> Default = new("default", DefaultLink,
        "Link between any two places that `links` does not cover.") { Default = "{}" };
    public static readonly Key<KeyValues> Local = new("local", LocalLink, "Traffic within a container.") { Default = "{}" };
    public static readonly Key<string> LatencyFile = new("file", TextShape.File, "The CSV file.") { IsRequired = true };
    public static readonly Key<Either<string>> LatencyMatrix = new("latencyMatrix",
        new EitherShape<string>(TextShape.File,
            new GroupShape("a latency matrix", [LatencyFile, .. TableKeys.OfLatencies]) { Flow = true }),
        "CSV file with measured latencies between regions: a matrix whose first row and first column name the regions, or a list with " +
        "the header `from,to,ms`. Latencies are one-way and in milliseconds, unless the header says otherwise. " +
        "`links` take precedence over it.");
    public static readonly Key<IReadOnlyList<ListItem<string>>> Regions = new("regions",
        new ListShape<string>(TextShape.Region, 0, MaxLinks),
        "Regions that `links` may name in addition to those of the containers.") { DefaultNote = "those of its links, if the network is " +
        "a separate file" };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Links = new("links", new ListShape<KeyValues>(Link, 0, MaxLinks),
        "Exceptions to `default`. A link between nodes takes precedence over one between regions, " +
        "and a later link over an earlier one.") { Default = "[]" };
    public const long UsualChunkBytes = 256_000;
    public static readonly Key<ByteCount> Chunk = new("chunk", Quantities.Size.Positive(),
        "Large messages are sent in chunks of this size. Connections take turns chunk by chunk, but control messages wait only for " +
        "a few packets. The default is reduced if two chunks would take nearly an election timeout on some link.") { Default = "256KB" };
    public static readonly Key<ByteCount> Window = new("window", Quantities.Size.Positive(),
        "Bytes that a connection may send, per class of messages, before the receiver grants more.") { Default = "4MB" };
    public static readonly Key<KeyValues> MessageBatching = new("messageBatching", MessageBatchingGroup,
        "Sending several small messages to one peer as one.") { Default = "{}" };
    public static readonly Key<ByteCount> PeerBuffer = new("peerBuffer", Quantities.Size.Positive(),
        "Bytes that a sender may queue for one peer and class of messages while the window is full.") { Default = "10MB" };
    public static readonly Key<KeyValues> Compression = new("compression", CompressionGroup, "Compression of messages.") { Default = "{}" };

    public static readonly Key<string> Base = new("base", TextShape.File,
        "Network that supplies the missing keys, also those within `default` and `local`: a name from the catalog or a path.")
    {
        DefaultNote = "none",
    };

    public static readonly GroupShape Group = new("a network", Base, Nic, Default, Local, Regions, LatencyMatrix, Links, Chunk, Window,
        MessageBatching, PeerBuffer, Compression);
}
