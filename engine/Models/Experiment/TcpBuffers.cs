using System.Numerics;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Experiment;

/// <summary>The TCP buffers that a design needs beyond Linux's defaults. A connection keeps every byte in its buffers for a round trip, so
/// they limit its rate, whatever <c>network.window</c> allows. The simulation has no such limit. See tcp(7).</summary>
public sealed class TcpBuffers
{
    /// <summary>The default limit of the send buffer. The receive buffer has at least as much.</summary>
    private const long DefaultBytes = 4 << 20;

    /// <summary>The kernel counts its own records against a buffer, and socket(7) allows half of the buffer for them.</summary>
    private const int BufferPerByteInFlight = 2;

    /// <summary>A node that catches up must receive faster than the load arrives. The factor is a guess.</summary>
    private const int CatchUpFactor = 4;

    /// <summary>TCP cannot announce a larger window (RFC 7323).</summary>
    private const long BytesMax = 1 << 30;

    private readonly LongConnection _fullest;

    private TcpBuffers(LongConnection fullest) => _fullest = fullest;

    /// <summary>The lowest limit of both buffers that sustains the load, in bytes; above 4 MiB and at most 1 GiB.</summary>
    public long LeastBytes => (long)Math.Min(BytesMax, BufferPerByteInFlight * _fullest.BytesInFlight);

    /// <summary>The kernel's settings with room to catch up, as sysctl takes them. The first two numbers of each value are Linux's
    /// defaults, and the third is the limit.</summary>
    public IReadOnlyList<(string Key, string Value)> Settings =>
        [("net.ipv4.tcp_wmem", Invariant($"4096 16384 {AdvisedBytes}")), ("net.ipv4.tcp_rmem", Invariant($"4096 131072 {AdvisedBytes}"))];

    /// <summary>A sentence that names the connection with the most bytes in flight.</summary>
    public string Cause => $"The connection between {_fullest.Ends} can have {NumberFormat.Bytes(_fullest.BytesInFlight)} in flight, "
        + $"because its round trip takes {NumberFormat.Span(_fullest.RoundTripSeconds)}.";

    /// <summary>What to do, as a clause.</summary>
    public string Remedy => Invariant($"raise the limits in net.ipv4.tcp_wmem and tcp_rmem to {AdvisedBytes >> 20} MiB on every host");

    /// <summary>Cause and remedy in whole sentences.</summary>
    public string Advice => $"Linux's default TCP buffers are too small for this load: {Remedy}. {Cause}";

    private long AdvisedBytes => Math.Min(BytesMax, (long)BitOperations.RoundUpToPowerOf2((ulong)(CatchUpFactor * LeastBytes)));

    /// <summary>What a design needs; null if the defaults are enough.</summary>
    /// <param name="experiment">The design.</param>
    /// <param name="tps">Its load in transactions per second, before bursts; null for the highest rate of its stages.</param>
    public static TcpBuffers? Of(ExperimentDefinition experiment, double? tps = null)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        LongConnection? fullest = LongConnection
            .Above(DefaultBytes / BufferPerByteInFlight, experiment, tps ?? experiment.Workload.PeakRate).MaxBy(c => c.BytesInFlight);
        return fullest is null ? null : new TcpBuffers(fullest);
    }
}
