namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time per byte of a message at either end.</summary>
internal sealed class MessagePerByteProbe : ICostProbe
{
    private readonly LoopbackExchange _exchange = new();

    /// <inheritdoc/>
    public string Key => "messagePerByte";

    /// <inheritdoc/>
    public string Source =>
        "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; " +
        "stands in for the codec and a NIC";

    /// <inheritdoc/>
    public double Substitute => 0.3;

    /// <inheritdoc/>
    public double Sample() => _exchange.Sample().PerByteNs;

    /// <inheritdoc/>
    public void Dispose() => _exchange.Dispose();
}
