using Aurigraph.Experiment;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>The memory that the web server holds for a connection beside its buffers, in bytes. The constants are estimates of its objects,
/// which <c>ConnectionCostTests</c> compares with the heap.</summary>
/// <param name="IsGrpc">Whether the connection speaks HTTP/2.</param>
/// <param name="Settings">Has the limits of a request.</param>
internal sealed record ConnectionCosts(bool IsGrpc, EndpointSettings Settings)
{
    /// <summary>The objects of a request with small headers. The server keeps them for the next request.</summary>
    public const int RequestBytes = 8_000;

    /// <summary>The objects of a request's handler while it waits.</summary>
    public const int HandlerBytes = 4_000;

    /// <summary>The state and the buffers of TLS, most of which are outside the managed heap.</summary>
    public const int TlsBytes = 48_000;

    private const int Http1Bytes = 12_000;
    private const int Http2Bytes = 48_000;

    /// <summary>The objects of a connection without requests.</summary>
    public int ConnectionBytes => IsGrpc ? Http2Bytes : Http1Bytes;

    /// <summary>The most requests that a connection can have at a time.</summary>
    public int RequestsMax => IsGrpc ? ClientStreams.CallsPerConnection : 1;

    /// <summary>The text of the largest headers.</summary>
    public long HeaderBytesMax => (long)sizeof(char) * Settings.HeaderBytesMax;
}
