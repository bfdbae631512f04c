namespace Aurigraph.Live.Network;

/// <summary>Receiving side of an outgoing lane. Only credits may come back, so every frame is an error.</summary>
internal sealed class CreditOnlySink : IFrameSink
{
    public static CreditOnlySink Instance { get; } = new();

    public int LengthOf(ReadOnlySpan<byte> start) =>
        throw new ConnectionException(RefusalKind.Frame, "a frame arrived on an outgoing lane; expected only credits");

    public void Take(ReadOnlyMemory<byte> frame, bool isOwned, CreditLedger ledger, long early) => LengthOf(frame.Span);
}
