namespace Aurigraph.Live.Network;

/// <summary>A frame between a client and a node. The protocol on top defines its type and payload.</summary>
public readonly struct ClientFrame
{
    private readonly CreditLedger _ledger;
    private readonly long _early;

    internal ClientFrame(byte type, ReadOnlyMemory<byte> payload, CreditLedger ledger, long early) =>
        (Type, Payload, _ledger, _early) = (type, payload, ledger, early);

    /// <summary>Its type.</summary>
    public byte Type { get; }

    /// <summary>Its content. The receiver may keep the memory.</summary>
    public ReadOnlyMemory<byte> Payload { get; }

    /// <summary>Confirms that the frame was processed. The other side may then send as many bytes again. Call it once, from any
    /// thread.</summary>
    public void Delivered() => _ledger.Delivered(ClientConnection.FrameHeader + Payload.Length, _early);
}
