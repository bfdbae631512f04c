using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The path between two nodes in one direction, over all their incarnations: the model of the link, the active faults, and a
/// random stream of latencies per traffic class, seeded with the nodes' IDs.</summary>
internal sealed class NetworkPath
{
    private readonly LatencyModel _latency;
    private readonly double _loss;
    private readonly SeededGenerator _controlDraws;
    private readonly SeededGenerator _bulkDraws;
    private List<LinkDegradation>? _degradations;
    private BookedTime? _controlLimited;
    private BookedTime? _bulkLimited;
    private WaitClock _controlWait;
    private WaitClock _bulkWait;
    private VirtualTime _lossEnds = VirtualTime.Never;
    private Bandwidth? _bandwidth;

    internal NetworkPath(NetworkNode from, NetworkNode to, LatencyModel latency, double loss, Lane? link, SeededGenerator generator)
    {
        (From, To, _latency, _loss, Link) = (from, to, latency, loss, link);
        (Latency, Loss) = (latency, loss);
        long pair = ((long)from.Id.Key << 32) | (uint)to.Id.Key;
        (_controlDraws, _bulkDraws) = (generator.Derive("control path", pair), generator.Derive("bulk path", pair));
        IsLocal = from.Container.Host == to.Container.Host;
    }

    internal NetworkNode From { get; }

    internal NetworkNode To { get; }

    /// <summary>Whether both nodes are on one host, or in one container.</summary>
    internal bool IsLocal { get; }

    /// <summary>Bytes that have left the sender.</summary>
    internal long SentBytes { get; set; }

    /// <summary>The link's own bandwidth, shared with other paths; null when only the NICs limit the path.</summary>
    internal Lane? Link { get; }

    /// <summary>How lost packets are sent again.</summary>
    internal RetransmissionModel Retransmission { get; init; } = RetransmissionModel.Tcp;

    /// <summary>The number of active faults that cut the path.</summary>
    internal int Cuts { get; set; }

    /// <summary>Whether the path is cut, so that messages sent or arriving now are lost.</summary>
    internal bool IsCut => Cuts > 0;

    /// <summary>The current latency model.</summary>
    internal LatencyModel Latency { get; private set; }

    /// <summary>The current packet loss.</summary>
    internal double Loss { get; private set; }

    /// <summary>How long a credit takes to return: the mean latency in the opposite direction.</summary>
    internal Duration ReturnLatency { get; private set; }

    /// <summary>The mean round-trip time.</summary>
    internal Duration RoundTrip { get; private set; }

    /// <summary>The throughput limit of one connection at the current loss and round-trip time.</summary>
    internal Bandwidth ConnectionLimit { get; private set; } = Bandwidth.Unlimited;

    /// <summary>Whether any traffic has had such a limit.</summary>
    internal bool WasLimited => _controlLimited is not null || _bulkLimited is not null;

    /// <summary>When the fault ends that sets <see cref="ConnectionLimit"/>; never without one.</summary>
    internal VirtualTime LimitEnds { get; private set; } = VirtualTime.Never;

    /// <summary>The time that the connection of one class has taken at <see cref="ConnectionLimit"/>.</summary>
    internal BookedTime Limited(TrafficClass trafficClass) =>
        trafficClass == TrafficClass.Control ? _controlLimited ??= new BookedTime() : _bulkLimited ??= new BookedTime();

    /// <summary>Draws the latency of a message.</summary>
    internal Duration DrawLatency(TrafficClass trafficClass) => Latency.Draw(Draws(trafficClass));

    /// <summary>Loss and round trip now. A fault only affects packets and copies that are sent before it ends.</summary>
    internal LossyPath Losses => new(Loss, RoundTrip, _lossEnds);

    /// <summary>Creates the state with which a connection repairs its losses.</summary>
    internal LossRecovery NewRecovery(TrafficClass trafficClass) => new(Retransmission, Draws(trafficClass));

    /// <summary>Measures how long connections of a class wait for credits.</summary>
    internal ref WaitClock WindowWait(TrafficClass trafficClass) =>
        ref trafficClass == TrafficClass.Control ? ref _controlWait : ref _bulkWait;

    /// <summary>Adds a fault. For each property, the newest fault that sets it applies.</summary>
    internal void Add(LinkDegradation degradation)
    {
        (_degradations ??= []).Add(degradation);
        ApplyDegradations();
    }

    /// <summary>Removes a fault.</summary>
    internal void Remove(LinkDegradation degradation)
    {
        _degradations?.Remove(degradation);
        ApplyDegradations();
    }

    /// <summary>Updates the values that depend on the opposite direction.</summary>
    internal void MeasureRoundTrip(NetworkPath back)
    {
        ReturnLatency = back.Latency.Mean;
        RoundTrip = Latency.Mean + ReturnLatency;
        Bandwidth limit = MathisLimit.For(Loss, RoundTrip);
        ConnectionLimit = _bandwidth is { } reduced && reduced.BytesPerSecond < limit.BytesPerSecond ? reduced : limit;
    }

    private SeededGenerator Draws(TrafficClass trafficClass) => trafficClass == TrafficClass.Control ? _controlDraws : _bulkDraws;

    private void ApplyDegradations()
    {
        (Latency, Loss, _lossEnds, _bandwidth, LimitEnds) = (_latency, _loss, VirtualTime.Never, null, VirtualTime.Never);
        foreach (LinkDegradation degradation in _degradations ?? [])
        {
            Latency = degradation.Latency ?? Latency;
            if (degradation.Loss is { } loss)
                (Loss, _lossEnds, LimitEnds) = (loss, degradation.End, degradation.End);
            if (degradation.Bandwidth is { } bandwidth)
                (_bandwidth, LimitEnds) = (bandwidth, degradation.End);
        }
    }
}
