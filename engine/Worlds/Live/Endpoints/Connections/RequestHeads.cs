using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Estimates what the web server keeps of a connection's requests before and after their handlers run: headers that are still
/// arriving, and the objects of earlier requests with their headers, which it uses again. Each method that returns a number returns the
/// change of that estimate in bytes. Thread-safe.</summary>
/// <param name="costs">The costs of the connection.</param>
internal sealed class RequestHeads(ConnectionCosts costs)
{
    /// <summary>Headers up to this many bytes are part of <see cref="ConnectionCosts.RequestBytes"/>.</summary>
    private const int UsualHeaderBytes = 1_000;

    /// <summary>The server keeps a target as it came, and also its path and its query.</summary>
    private const int TargetCopies = 3;

    /// <summary>The server drops the objects of a call of gRPC that it has not used again for five seconds.</summary>
    private const int KeptSeconds = 7;

    private readonly Lock _gate = new();
    private int _open;
    private long _begun;
    private int _buffers;

    // The requests whose objects the server may have, and the seconds since it has last needed that many.
    private int _kept;
    private int _seconds;

    private long _largeHeaderBytes;
    private bool _mayBeInHeaders;

    /// <summary>Whether the handler of a request runs.</summary>
    public bool HasOpenRequest => Volatile.Read(ref _open) > 0;

    private long Bytes => (_kept * (ConnectionCosts.RequestBytes + _largeHeaderBytes)) + (_mayBeInHeaders ? costs.HeaderBytesMax : 0);

    /// <summary>The most requests that the server can be working on. One whose handler has ended stays while its reply waits in a
    /// buffer.</summary>
    private int InUse => (int)Math.Min(Math.Min(_begun, costs.RequestsMax), _open + Volatile.Read(ref _buffers));

    /// <summary>The connection has taken more buffers, or given some back if the number is negative.</summary>
    public void CountBuffers(int more) => Interlocked.Add(ref _buffers, more);

    /// <summary>A second has passed.</summary>
    public long OnSecond()
    {
        lock (_gate)
        {
            long before = Bytes;
            if (++_seconds >= KeptSeconds && costs.IsGrpc)
                _kept = 0;
            KeepThoseInUse();
            return Bytes - before;
        }
    }

    /// <summary>Bytes have arrived. Unless they belong to the only possible request, they may be headers, of unknown length.</summary>
    public long OnInput()
    {
        lock (_gate)
        {
            long before = Bytes;
            _mayBeInHeaders |= _open < costs.RequestsMax;
            return Bytes - before;
        }
    }

    /// <summary>The headers of a request are complete.</summary>
    public long Begin(HttpContext http)
    {
        long large = Math.Max(0, HeaderBytesOf(http) - UsualHeaderBytes);
        lock (_gate)
        {
            long before = Bytes;
            (_open, _begun, _largeHeaderBytes) = (_open + 1, _begun + 1, Math.Max(_largeHeaderBytes, large));
            KeepThoseInUse();
            // With HTTP/2, the next headers may be in the same input already.
            _mayBeInHeaders = costs.IsGrpc;
            return Bytes - before;
        }
    }

    /// <summary>The handler of a request has ended.</summary>
    public void End()
    {
        lock (_gate)
            _open--;
    }

    private static long HeaderBytesOf(HttpContext http)
    {
        long characters = TargetCopies * http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Length;
        foreach ((string name, StringValues values) in http.Request.Headers)
        {
            characters += name.Length;
            foreach (string? value in values)
                characters += value?.Length ?? 0;
        }
        return sizeof(char) * characters;
    }

    private void KeepThoseInUse()
    {
        if (InUse is var used && used >= _kept)
            (_kept, _seconds) = (used, 0);
    }
}
