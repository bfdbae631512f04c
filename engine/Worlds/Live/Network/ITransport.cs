namespace Aurigraph.Live.Network;

/// <summary>A stream of bytes in each direction. At most one reader and one writer at a time.</summary>
internal interface ITransport : IDisposable
{
    /// <summary>Receives some bytes.</summary>
    /// <returns>The number of bytes; 0 when the other side has closed its stream.</returns>
    ValueTask<int> ReceiveAsync(Memory<byte> buffer);

    /// <summary>Sends all bytes of all pieces.</summary>
    ValueTask SendAsync(List<ArraySegment<byte>> pieces);
}
