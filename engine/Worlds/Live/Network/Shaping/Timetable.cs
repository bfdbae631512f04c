using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>Decides when the pieces of one connection leave and arrive, by the models of the simulation. A fault replaces the latency or
/// the loss of the route, and adds a limit to the bandwidth of the connection.</summary>
internal sealed class Timetable(Route route, TrafficClass trafficClass, SeededGenerator draws)
{
    private readonly LossRecovery _recovery = new(route.Retransmission, draws.Derive("loss"));
    private LeakyBucket _bucket;
    private VirtualTime _lastDeparture;

    /// <summary>Books a piece that is sent now.</summary>
    /// <param name="now">The time.</param>
    /// <param name="bytes">Size of the piece.</param>
    /// <param name="fault">The rule of the faults on this path, and when its loss and its limit end; null for none.</param>
    public Passage Book(VirtualTime now, ByteCount bytes, (PathRule Rule, VirtualTime Ends)? fault)
    {
        (PathRule? rule, VirtualTime ends) = (fault?.Rule, fault?.Ends ?? VirtualTime.Never);
        PathRule? limiting = now < ends && rule is { IsLimiting: true } ? rule : null;
        Duration roundTrip = (rule?.Latency ?? route.Latency.Mean) + (rule?.ReturnLatency ?? route.ReturnLatency);
        double loss = limiting?.Loss ?? route.Loss;
        Bandwidth limit = MathisLimit.For(loss, roundTrip);
        if (limiting?.Bandwidth.BytesPerSecond < limit.BytesPerSecond)
            limit = limiting!.Bandwidth;

        VirtualTime departure = limit.IsUnlimited
            ? now : _bucket.LastByteAt(now, bytes.Bytes, limit, limiting is null ? VirtualTime.Never : ends);
        Bandwidth slowest = limit;
        for (int i = 0; i < route.Lines.Count; i++)
        {
            SharedLine line = route.Lines[i];
            departure = VirtualTime.Max(departure, line.Book(now, bytes, trafficClass, route.Retransmission));
            slowest = line.Bandwidth.BytesPerSecond < slowest.BytesPerSecond ? line.Bandwidth : slowest;
        }

        var start = VirtualTime.Max(now, _lastDeparture);
        _lastDeparture = VirtualTime.Max(start, departure);
        var path = new LossyPath(loss, roundTrip, limiting?.Loss is null ? VirtualTime.Never : ends);
        long sendingNs = Duration.Min(slowest.TimeFor(bytes), _lastDeparture - start).Nanoseconds;
        int trains = (int)Math.Max(1, sendingNs / route.Retransmission.TrainTimeAt(slowest).Nanoseconds);
        return new Passage(departure, rule?.Latency ?? route.Latency.Draw(draws), _recovery.Send(start, _lastDeparture, bytes, path))
        {
            Trains = trains,
            Spacing = new Duration(sendingNs / trains),
        };
    }
}
