using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Google.Protobuf;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>A connection on loopback that sends what it is told, and reads only when it is told. No library is that rude.</summary>
internal sealed class RawConnection : IDisposable
{
    private const byte Data = 0, Headers = 1, Settings = 4, WindowUpdate = 8;
    private const byte EndOfCall = 1, EndOfHeaders = 4;
    private const int FrameBytesMax = 16_384;

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 65_536 };
    private int _lastCall = -1;

    /// <summary>Whether the node has reset the connection. Bytes that have not been read do not hide that.</summary>
    public bool IsReset => !_socket.Connected || _socket.Poll(0, SelectMode.SelectError);

    public static async Task<RawConnection> OpenAsync(int port, CancellationToken stop = default)
    {
        RawConnection connection = new();
        try
        {
            await connection._socket.ConnectAsync(IPAddress.Loopback, port, stop);
            return connection;
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionReset)
        {
            return connection; // The node has accepted and reset it at once.
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>The text of a request of HTTP/1.1.</summary>
    public static string Get(string path) => $"GET {path} HTTP/1.1\r\nHost: node\r\n\r\n";

    /// <summary>A message of gRPC with its prefix.</summary>
    public static byte[] Framed(IMessage message)
    {
        byte[] framed = [0, 0, 0, 0, 0, .. message.ToByteArray()];
        BinaryPrimitives.WriteInt32BigEndian(framed.AsSpan(1), framed.Length - 5);
        return framed;
    }

    public Task SendAsync(string text, CancellationToken stop = default) => SendAsync(Encoding.ASCII.GetBytes(text), stop);

    /// <summary>Reads and drops up to so many bytes. Returns how many have come before the end of the connection.</summary>
    public async Task<long> ReadAsync(long bytes, CancellationToken stop = default)
    {
        byte[] buffer = new byte[Math.Min(bytes, 65_536)];
        long total = 0;
        while (total < bytes
            && await _socket.ReceiveAsync(buffer.AsMemory(0, (int)Math.Min(buffer.Length, bytes - total)), stop) is > 0 and int read)
            total += read;
        return total;
    }

    /// <summary>Begins HTTP/2. The node may send <paramref name="window"/> bytes on each call, and never more.</summary>
    public async Task BeginGrpcAsync(int window, CancellationToken stop = default)
    {
        await SendAsync("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", stop);
        await SendAsync([.. Frame(Settings, 0, 0, [0, 4, .. Number(window)]), .. Frame(WindowUpdate, 0, 0, Number(1 << 30))], stop);
    }

    /// <summary>Opens a call, and sends at most one window of bytes on it.</summary>
    public Task CallAsync(string method, byte[] body, bool isComplete, int paddingBytes = 0, CancellationToken stop = default)
    {
        int call = _lastCall += 2;
        byte[] headers =
        [
            .. Header(":method", "POST"), .. Header(":scheme", "http"), .. Header(":path", $"/aurigraph.v11.Transactions/{method}"),
            .. Header(":authority", "node"), .. Header("content-type", "application/grpc"), .. Header("x", new string('x', paddingBytes)),
        ];
        IEnumerable<byte> data = body.Chunk(FrameBytesMax).SelectMany(chunk => Frame(Data, 0, call, chunk));
        return SendAsync(
            [.. Frame(Headers, EndOfHeaders, call, headers), .. data, .. isComplete ? Frame(Data, EndOfCall, call, []) : []], stop);
    }

    /// <summary>Has the connection end with a reset.</summary>
    public void EndAbruptly() => _socket.LingerState = new LingerOption(enable: true, seconds: 0);

    public void Dispose() => _socket.Dispose();

    private static byte[] Number(int value) => [(byte)(value >> 24), (byte)(value >> 16), (byte)(value >> 8), (byte)value];

    private static byte[] Frame(byte type, byte flags, int call, byte[] payload) =>
        [.. Number(payload.Length)[1..], type, flags, .. Number(call), .. payload];

    /// <summary>A literal that no table remembers (RFC 7541, 6.2.2).</summary>
    private static byte[] Header(string name, string value) => [0, .. Literal(name), .. Literal(value)];

    private static byte[] Literal(string text)
    {
        List<byte> length = [(byte)Math.Min(text.Length, 127)];
        for (int rest = text.Length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7)
            length.Add((byte)(rest < 128 ? rest : (rest & 127) | 128));
        return [.. length, .. Encoding.ASCII.GetBytes(text)];
    }

    /// <summary>A socket keeps the last buffer that it has sent, which would look like memory of the node.
    /// An empty send makes it let go.</summary>
    private async Task SendAsync(byte[] bytes, CancellationToken stop)
    {
        await _socket.SendAsync(bytes, stop);
        await _socket.SendAsync(ReadOnlyMemory<byte>.Empty, stop);
    }
}
