using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>
/// A server of fixed bandwidth with two queues: a NIC in one direction, a shared link, or the local lane of a host.
/// <para>Control traffic goes before bulk traffic. Within a class, connections take turns with one piece each: a control message, or a
/// chunk of a bulk message. With Poisson arrivals of equal size, the lane is an M/D/1 queue.</para>
/// <para>Control messages have connections of their own, so they pass a chunk in progress between two trains of its packets
/// (<see cref="RetransmissionModel.TrainTime"/>). The end of that chunk is already booked, so the next piece bears the delay.</para>
/// <para>An idle lane serves a piece at once, without an event. Only a lane with waiting pieces posts one, for the end of the current
/// piece. An unlimited lane never makes anything wait. A piece whose turn comes within the resolution is booked at once,
/// so nothing can overtake it any more.</para>
/// </summary>
internal sealed class Lane(Kernel kernel, Bandwidth bandwidth, RetransmissionModel tcp, Duration resolution) : IKernelEvent
{
    private readonly Duration _train = tcp.TrainTimeAt(bandwidth);
    private FlowQueue _control;
    private FlowQueue _bulk;
    private Flow? _served;
    private int _listed;
    private bool _wakePosted;
    private VirtualTime _busyUntil;
    private long _busyNs;
    private long _bytes;

    // The end of the last chunk's first train, or of the last control message that has passed the chunk. Further trains follow from there.
    private VirtualTime _gap;
    private VirtualTime _chunkEnd;

    /// <summary>Whether transfers take no time.</summary>
    internal bool IsUnlimited { get; } = bandwidth.IsUnlimited;

    /// <summary>How long a piece occupies the lane.</summary>
    internal Duration TimeFor(long bytes) => bandwidth.TimeFor(new ByteCount(bytes));

    /// <summary>Counts bytes that pass an unlimited lane without being served.</summary>
    internal void CountPassing(long bytes) => _bytes += bytes;

    /// <summary>The counters at the current time.</summary>
    internal LaneUsage Usage()
    {
        long ahead = Math.Max(0, (_busyUntil - kernel.Now).Nanoseconds);
        return new LaneUsage(kernel.Now, new Duration(_busyNs - ahead), _bytes, _listed + (_served is null ? 0 : 1));
    }

    /// <summary>Announces that a flow has a piece to send. An idle lane serves it at once, a busy one in turn.</summary>
    internal void Offer(Flow flow) => Offer(flow, kernel.Now);

    /// <summary>The same for a piece that has been ready since a time, at most its own transfer time ago.</summary>
    internal void Offer(Flow flow, VirtualTime since)
    {
        if (flow.IsListed)
            return;
        if (IsUnlimited)
            PassAll(flow);
        else if (!_wakePosted && _busyUntil <= kernel.Now + resolution)
            Serve(flow, since);
        else if (flow.Class == TrafficClass.Bulk || !TryPassChunk(flow))
            List(flow);
    }

    /// <summary>The current piece has passed; the next one begins.</summary>
    void IKernelEvent.Fire(long argument)
    {
        _wakePosted = false;
        if (_served is { } again)
            Append(again);
        _served = null;
        while (_served is null && _busyUntil <= kernel.Now && TryTakeNext() is { } flow)
            Serve(flow, kernel.Now);
        if (_listed > 0)
            PostWake();
    }

    private void PassAll(Flow flow)
    {
        for (long bytes = flow.NextPiece(); bytes > 0; bytes = flow.NextPiece())
        {
            _bytes += bytes;
            flow.PieceServed(bytes, kernel.Now, kernel.Now);
        }
    }

    /// <summary>Serves control messages within the chunk in progress. Returns false if one must wait for the end of that chunk.</summary>
    private bool TryPassChunk(Flow flow)
    {
        for (VirtualTime start = NextGap(); start < _chunkEnd; start = _gap)
        {
            long bytes = flow.NextPiece();
            if (bytes == 0)
                return true;
            Duration service = TimeFor(bytes);
            (_gap, _busyUntil) = (start + service, _busyUntil + service);
            _busyNs += service.Nanoseconds;
            _bytes += bytes;
            flow.PieceServed(bytes, start, _gap);
        }
        return false;
    }

    /// <summary>When the train in progress ends, or the control message that has passed last.</summary>
    private VirtualTime NextGap()
    {
        long trains = (Math.Max(0, (kernel.Now - _gap).Nanoseconds) + _train.Nanoseconds - 1) / _train.Nanoseconds;
        return _gap + new Duration(trains * _train.Nanoseconds);
    }

    private void Serve(Flow flow, VirtualTime since)
    {
        long bytes = flow.NextPiece();
        if (bytes == 0)
            return;
        Duration service = TimeFor(bytes);
        var start = VirtualTime.Max(since, _busyUntil);
        _busyUntil = start + service;
        _busyNs += service.Nanoseconds;
        _bytes += bytes;
        if (flow.Class == TrafficClass.Bulk)
            (_gap, _chunkEnd) = (start + _train, _busyUntil);
        flow.PieceServed(bytes, start, _busyUntil);
        if (flow.NextPiece() == 0)
            return;
        // The flow queues behind those that arrive during its transfer.
        _served = flow;
        flow.IsListed = true;
        PostWake();
    }

    private void List(Flow flow)
    {
        Append(flow);
        PostWake();
    }

    private void Append(Flow flow)
    {
        flow.IsListed = true;
        _listed++;
        if (flow.Class == TrafficClass.Control)
            _control.Append(flow);
        else
            _bulk.Append(flow);
    }

    private Flow? TryTakeNext()
    {
        Flow? flow = _control.TryTake() ?? _bulk.TryTake();
        if (flow is null)
            return null;
        flow.IsListed = false;
        _listed--;
        return flow;
    }

    private void PostWake()
    {
        if (_wakePosted)
            return;
        _wakePosted = true;
        kernel.PostAt(VirtualTime.Max(_busyUntil, kernel.Now), this);
    }

    /// <summary>A FIFO queue of flows, linked through the flows themselves.</summary>
    private struct FlowQueue
    {
        private Flow? _first;
        private Flow? _last;

        internal void Append(Flow flow)
        {
            if (_last is null)
                _first = flow;
            else
                _last.Next = flow;
            _last = flow;
        }

        internal Flow? TryTake()
        {
            Flow? flow = _first;
            if (flow is null)
                return null;
            _first = flow.Next;
            if (_first is null)
                _last = null;
            flow.Next = null;
            return flow;
        }
    }
}
