using System.Buffers;
using System.Net.Sockets;
using System.Threading.Channels;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>Holds back what is sent until its route and the faults let it arrive. Bytes stay in order, and what was sent before a fault
/// ended keeps its latency. A send completes when its bytes have left, so a narrow route fills the sender's buffer. The window of the
/// connection limits how much is on the way.</summary>
/// <param name="inner">The real connection.</param>
/// <param name="route">The route.</param>
/// <param name="trafficClass">What the connection carries.</param>
/// <param name="fault">Returns the current rule of the faults on the path, and when its loss and its limit end.</param>
internal sealed class ShapedTransport(
    ITransport inner, Route route, TrafficClass trafficClass, Func<(PathRule Rule, VirtualTime Ends)?> fault) : ITransport
{
    /// <summary>Waking a thread takes about this long, so shorter waits are left out.</summary>
    private static readonly Duration WaitMin = new(50_000);

    /// <summary>The sender continues this early, so that a line is not idle while the next piece is prepared.</summary>
    private static readonly Duration Lead = Duration.FromMilliseconds(2);

    // The reader continues on the sender's thread until it sets its alarm: a piece costs one wake-up, when it is due.
    private readonly Channel<(ArraySegment<byte> Bytes, Passage Passage)> _way = Channel.CreateUnbounded<(ArraySegment<byte>, Passage)>(
        new UnboundedChannelOptions { SingleReader = true, AllowSynchronousContinuations = true });
    private readonly Timetable _timetable = new(route, trafficClass, new SeededGenerator((ulong)Random.Shared.NextInt64()));
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Guards the timetable, the repairs that it has handed out, and <see cref="_nextBooking"/>.</summary>
    private readonly Lock _gate = new();

    /// <summary>Wakes the reader while it waits for a repair, which the next piece can bring forward.</summary>
    private TaskCompletionSource? _nextBooking;
    private bool _hasWay;

    /// <summary>Gives a connection between a driver and a node a constant latency.</summary>
    public static ITransport Delayed(ITransport transport, Duration latency) =>
        latency > Duration.Zero ? new ShapedTransport(transport, Route.Delayed(latency), TrafficClass.Bulk, () => null) : transport;

    /// <inheritdoc/>
    public ValueTask<int> ReceiveAsync(Memory<byte> buffer) => inner.ReceiveAsync(buffer);

    /// <inheritdoc/>
    public ValueTask SendAsync(List<ArraySegment<byte>> pieces)
    {
        (PathRule Rule, VirtualTime Ends)? rule = fault();
        if (!_hasWay && !route.HasEffect && rule is not { Rule.IsSlow: true })
            return inner.SendAsync(pieces);
        ArraySegment<byte> bytes = RentedCopyOf(pieces);
        VirtualTime now = MonotonicClock.Instance.Now;
        Passage passage;
        lock (_gate)
        {
            passage = _timetable.Book(now, new ByteCount(bytes.Count), rule);
            _nextBooking?.SetResult();
            _nextBooking = null;
        }
        _way.Writer.TryWrite((bytes, passage));
        if (!_hasWay)
        {
            _hasWay = true; // From now on everything goes this way, or it would overtake.
            _ = TravelAsync();
        }
        return passage.Departure - now > Lead + WaitMin
            ? new ValueTask(Task.WhenAny(Alarms.AtAsync(passage.Departure - Lead), _closed.Task))
            : ValueTask.CompletedTask;
    }

    /// <summary>Closes the connection. What is on the way is lost.</summary>
    public void Dispose()
    {
        _closed.TrySetResult();
        inner.Dispose();
        _way.Writer.TryComplete();
    }

    /// <summary>The array is rented, because garbage would cause collections that a node on a real network does not have. They would
    /// stop the node, and count against its quota of cores.</summary>
    private static ArraySegment<byte> RentedCopyOf(List<ArraySegment<byte>> pieces)
    {
        byte[] array = ArrayPool<byte>.Shared.Rent(pieces.Sum(p => p.Count));
        int length = 0;
        foreach (ArraySegment<byte> piece in pieces)
        {
            piece.CopyTo(array, length);
            length += piece.Count;
        }
        return new ArraySegment<byte>(array, 0, length);
    }

    /// <summary>Waits until no later piece can bring the repair of a piece forward, and returns its arrival.</summary>
    private async Task<VirtualTime> RepairedAsync(Passage passage)
    {
        while (true)
        {
            var booking = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            VirtualTime arrival;
            lock (_gate)
                (arrival, _nextBooking) = (passage.Arrival, booking);
            VirtualTime repairedAt = arrival - passage.Latency;
            if (repairedAt - MonotonicClock.Instance.Now <= WaitMin || _closed.Task.IsCompleted)
                return arrival;
            await Task.WhenAny(Alarms.AtAsync(repairedAt), booking.Task, _closed.Task).ConfigureAwait(false);
        }
    }

    private Task UntilAsync(VirtualTime at) =>
        at - MonotonicClock.Instance.Now > WaitMin ? Task.WhenAny(Alarms.AtAsync(at), _closed.Task) : Task.CompletedTask;

    private async Task TravelAsync()
    {
        List<ArraySegment<byte>> pieces = [];
        try
        {
            await foreach ((ArraySegment<byte> bytes, Passage passage) in _way.Reader.ReadAllAsync().ConfigureAwait(false))
            {
                if (passage.Repair is not null)
                    await UntilAsync(await RepairedAsync(passage).ConfigureAwait(false)).ConfigureAwait(false);
                for (int train = 1, sent = 0; train <= passage.Trains; train++)
                {
                    await UntilAsync(passage.ArrivalOf(train)).ConfigureAwait(false);
                    // A thread that wakes late sends all trains that are due at once.
                    while (train < passage.Trains && passage.ArrivalOf(train + 1) <= MonotonicClock.Instance.Now)
                        train++;
                    int end = (int)((long)bytes.Count * train / passage.Trains);
                    pieces.Clear();
                    pieces.Add(bytes[sent..end]);
                    await inner.SendAsync(pieces).ConfigureAwait(false);
                    sent = end;
                }
                ArrayPool<byte>.Shared.Return(bytes.Array!);
            }
        }
        catch (Exception broken) when (broken is SocketException or IOException or ObjectDisposedException)
        {
            Dispose(); // The connection notices that, because it also receives.
        }
    }
}
