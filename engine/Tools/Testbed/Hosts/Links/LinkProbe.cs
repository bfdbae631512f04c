using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Testbed.Hosts.Links;

/// <summary>Measures the way to another host over one TCP connection. Each time is taken from one clock.</summary>
internal static class LinkProbe
{
    /// <summary>The byte that the other end sends back. Any other begins the data that it times.</summary>
    public const byte Echo = 1;

    /// <summary>Size of a write of that data.</summary>
    public const int BlockBytes = 1 << 17;

    /// <summary>How long the data is sent.</summary>
    public static readonly TimeSpan BandwidthTime = TimeSpan.FromSeconds(1);

    private const int TripsMin = 5;
    private const int TripsMax = 200;

    private static readonly TimeSpan LatencyTime = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Measures half the median round trip, and the bandwidth if it is asked for.</summary>
    /// <exception cref="LiveRunException">The other host does not answer.</exception>
    public static LinkSample Measure(HostRequest.Probe probe)
    {
        var address = new IPEndPoint(IPAddress.Parse(probe.Address), probe.Port);
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { SendTimeout = Milliseconds(Timeout) };
        try
        {
            socket.Connect(address);
            using NetworkStream stream = StreamOf(socket);
            stream.Write(probe.Token);
            return new LinkSample(RoundTripMs(stream) / 2, probe.WithBandwidth ? BitsPerSecond(stream) : null);
        }
        catch (Exception problem) when (problem is IOException or SocketException)
        {
            throw new LiveRunException($"{address} does not answer: {problem.GetBaseException().Message}. Hosts must reach each other on "
                + "the ports of their nodes. Check routes and firewalls; `live.basePort` fixes the ports.", problem) { IsRefusal = true };
        }
    }

    /// <summary>A stream that sends at once and never waits long.</summary>
    public static NetworkStream StreamOf(Socket socket)
    {
        (socket.NoDelay, socket.SendTimeout, socket.ReceiveTimeout) = (true, Milliseconds(Timeout), Milliseconds(Timeout));
        return new NetworkStream(socket, ownsSocket: true);
    }

    private static int Milliseconds(TimeSpan time) => (int)time.TotalMilliseconds;

    private static double RoundTripMs(NetworkStream stream)
    {
        List<double> trips = [];
        byte[] one = [Echo];
        for (var all = Stopwatch.StartNew(); trips.Count < TripsMin || (trips.Count < TripsMax && all.Elapsed < LatencyTime);)
        {
            long sent = Stopwatch.GetTimestamp();
            stream.Write(one);
            stream.ReadExactly(one);
            trips.Add(Stopwatch.GetElapsedTime(sent).TotalMilliseconds);
        }
        return trips.Order().ElementAt(trips.Count / 2);
    }

    private static double BitsPerSecond(NetworkStream stream)
    {
        // Random, so that no tunnel compresses it.
        byte[] block = System.Security.Cryptography.RandomNumberGenerator.GetBytes(BlockBytes);
        stream.WriteByte(0);
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < BandwidthTime;)
            stream.Write(block);
        stream.Socket.Shutdown(SocketShutdown.Send);
        stream.ReadExactly(block.AsSpan(0, sizeof(double)));
        return BitConverter.ToDouble(block);
    }
}

/// <summary>The way from one host to another.</summary>
/// <param name="LatencyMs">One way: half the median round trip, in milliseconds.</param>
/// <param name="BitsPerSecond">What one TCP connection carried; null if that was not measured.</param>
public sealed record LinkSample(double LatencyMs, double? BitsPerSecond);
