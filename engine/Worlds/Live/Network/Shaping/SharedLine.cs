using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>A bandwidth that connections share: one direction of a NIC or a link. Each piece books the time that it needs. Bulk pieces wait
/// for all earlier ones. Control pieces wait only for each other and for the train of packets that is being sent. Safe to use from any
/// thread and process.</summary>
/// <param name="table">Holds its state.</param>
/// <param name="number">Its number in the table.</param>
/// <param name="bandwidth">Its bandwidth.</param>
internal sealed class SharedLine(LineTable table, long number, Bandwidth bandwidth)
{
    /// <summary>Cells of the table that a line needs.</summary>
    public const int Cells = 3;

    /// <summary>Its bandwidth.</summary>
    public Bandwidth Bandwidth => bandwidth;

    private long AllEnd => number * Cells;

    private long ControlEnd => AllEnd + 1;

    private long LastTrainTime => AllEnd + 2;

    /// <summary>Books the line for a piece, and returns when its last byte has passed.</summary>
    public VirtualTime Book(VirtualTime now, ByteCount bytes, TrafficClass trafficClass, RetransmissionModel tcp)
    {
        long time = bandwidth.TimeFor(bytes).Nanoseconds;
        long end = table.Advance(AllEnd, now.Nanoseconds, time);
        if (trafficClass == TrafficClass.Bulk)
        {
            table.Write(LastTrainTime, Math.Min(time, tcp.TrainTimeAt(bandwidth).Nanoseconds));
            return new VirtualTime(end);
        }
        // The waiting trains are taken to be as long as the last one.
        long restOfTrain = (end - time - now.Nanoseconds) % Math.Max(1, table.Read(LastTrainTime));
        return new VirtualTime(table.Advance(ControlEnd, now.Nanoseconds + restOfTrain, time));
    }
}
