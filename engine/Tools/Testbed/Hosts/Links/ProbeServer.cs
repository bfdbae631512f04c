using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace Aurigraph.Testbed.Hosts.Links;

/// <summary>The other end of a <see cref="LinkProbe"/>, for one probe at a time. It answers only those who begin with its token.</summary>
internal sealed class ProbeServer : IDisposable
{
    private readonly Socket _listener;
    private readonly byte[] _token;

    /// <summary>Starts to listen.</summary>
    /// <exception cref="SocketException">The address cannot be used.</exception>
    public ProbeServer(IPEndPoint listen, byte[] token)
    {
        (_listener, _token) = (new Socket(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp), token);
        _listener.Bind(listen);
        _listener.Listen();
        new Thread(Serve) { IsBackground = true, Name = "probes" }.Start();
    }

    /// <inheritdoc/>
    public void Dispose() => _listener.Dispose();

    private void Serve()
    {
        while (!_listener.SafeHandle.IsClosed)
        {
            try
            {
                using NetworkStream stream = LinkProbe.StreamOf(_listener.Accept());
                Answer(stream);
            }
            catch (Exception problem) when (problem is IOException or SocketException or ObjectDisposedException)
            {
                // The host that probes reports it, or the server was closed.
            }
        }
    }

    private void Answer(NetworkStream stream)
    {
        byte[] shown = new byte[_token.Length];
        stream.ReadExactly(shown);
        if (!CryptographicOperations.FixedTimeEquals(shown, _token))
            return;
        int next;
        while ((next = stream.ReadByte()) == LinkProbe.Echo)
            stream.WriteByte(LinkProbe.Echo);
        if (next < 0)
            return;
        // The first half lets TCP open its window.
        byte[] block = new byte[LinkProbe.BlockBytes];
        var watch = Stopwatch.StartNew();
        (long bytes, TimeSpan from) = (0, TimeSpan.Zero);
        for (int read; (read = stream.Read(block)) > 0;)
            (bytes, from) = watch.Elapsed < LinkProbe.BandwidthTime / 2 ? (0, watch.Elapsed) : (bytes + read, from);
        stream.Write(BitConverter.GetBytes(bytes * 8 / (watch.Elapsed - from).TotalSeconds));
    }
}
