using System.Net;
using System.Net.Sockets;
using System.Text;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Time;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Network;

/// <summary>Messages of one size that are sent at random times (Poisson) over connections that lose packets, in the kernel and in the
/// model. Both give the time from sending a message until it is complete at the receiver, in milliseconds.</summary>
/// <param name="Wire">The wire.</param>
/// <param name="Bytes">Size of a message; at least 8.</param>
/// <param name="PerSecond">Messages a second on each connection.</param>
/// <param name="Connections">The number of connections.</param>
/// <param name="LostPerThousand">Lost packets in a thousand, on the way to the receiver.</param>
internal sealed record LossCase(MirrorWire Wire, int Bytes, int PerSecond, int Connections, int LostPerThousand)
{
    private const int ModelledMessages = 200_000;
    private const int TcpLevel = 6, CongestionOption = 13;

    /// <summary>Opens the connections, and then lets the kernel drop their packets. The rule is on the input side, where the sender cannot
    /// see it.</summary>
    public List<(Socket Sender, Socket Receiver)> Connect(PrivateNetwork network, string congestionControl)
    {
        using var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(Wire.Near, 0));
        listener.Listen();
        int port = ((IPEndPoint)listener.LocalEndPoint!).Port;
        List<(Socket, Socket)> connections = [];
        for (int i = 0; i < Connections; i++)
        {
            var sender = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            sender.SetRawSocketOption(TcpLevel, CongestionOption, Encoding.ASCII.GetBytes(congestionControl));
            sender.Connect(Wire.Far, port);
            connections.Add((sender, listener.Accept()));
        }
        string packets = $"ip daddr {Wire.Near} tcp dport {port}";
        if (LostPerThousand > 0)
            network.Run("nft", $"add rule ip lossy in {packets} numgen random mod 1000 < {LostPerThousand} drop");
        return connections;
    }

    /// <summary>Sends over one real connection for a time, and closes it.</summary>
    public async Task<List<double>> MeasureAsync(Socket sender, Socket receiver, Duration time, SeededGenerator draws)
    {
        Task sending = SendAsync(sender, time, draws);
        using var stream = new NetworkStream(receiver, ownsSocket: true);
        byte[] message = new byte[Bytes];
        List<double> delays = [];
        while (await stream.ReadAtLeastAsync(message, Bytes, throwOnEndOfStream: false).ConfigureAwait(false) == Bytes)
            delays.Add((MonotonicClock.Instance.Now - new VirtualTime(BitConverter.ToInt64(message))).Milliseconds);
        await sending.ConfigureAwait(false);
        return delays;
    }

    /// <summary>The delays by the timetable of emulated links, which has the loss model and the rate limit of simulations.</summary>
    public List<double> Model(LatencyModel latency, SeededGenerator draws)
    {
        var timetable = new Timetable(new Route(latency, latency.Mean, LostPerThousand / 1e3, []), TrafficClass.Control, draws);
        List<(VirtualTime Sent, Passage Passage)> messages = [];
        for (VirtualTime now = VirtualTime.Zero; messages.Count < ModelledMessages; now += Gap(draws))
            messages.Add((now, timetable.Book(now, new ByteCount(Bytes), null)));
        VirtualTime complete = VirtualTime.Zero;
        return messages.ConvertAll(m => ((complete = VirtualTime.Max(complete, m.Passage.Arrival)) - m.Sent).Milliseconds);
    }

    private Duration Gap(SeededGenerator draws) => Duration.FromSeconds(draws.NextStandardExponential() / PerSecond);

    private async Task SendAsync(Socket sender, Duration time, SeededGenerator draws)
    {
        using (sender)
        {
            byte[] message = new byte[Bytes];
            VirtualTime start = MonotonicClock.Instance.Now;
            for (VirtualTime due = start + Gap(draws); due < start + time; due += Gap(draws))
            {
                await Alarms.AtAsync(due).ConfigureAwait(false);
                BitConverter.TryWriteBytes(message, MonotonicClock.Instance.Now.Nanoseconds);
                await sender.SendAsync(message).ConfigureAwait(false);
            }
        }
    }
}
