namespace Aurigraph.Live.Network;

/// <summary>Receives the frames of one connection, in order.</summary>
internal interface IFrameSink
{
    /// <summary>Returns the length of the frame that begins with these bytes, at least five.</summary>
    /// <exception cref="ConnectionException">The bytes are not the beginning of a valid frame.</exception>
    int LengthOf(ReadOnlySpan<byte> start);

    /// <summary>Takes a complete frame.</summary>
    /// <param name="frame">The bytes of the frame.</param>
    /// <param name="isOwned">Whether the memory may be kept. Otherwise it is overwritten after this method returns.</param>
    /// <param name="ledger">Credits the bytes when the frame is delivered.</param>
    /// <param name="early">Bytes of the frame that are already credited.</param>
    /// <exception cref="ConnectionException">The frame is not valid.</exception>
    void Take(ReadOnlyMemory<byte> frame, bool isOwned, CreditLedger ledger, long early);
}
