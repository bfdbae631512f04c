namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time that TLS adds to a byte at either end.</summary>
internal sealed class TlsPerByteProbe : ICostProbe
{
    private readonly TlsExchange _exchange = new();

    /// <inheritdoc/>
    public string Key => "tlsPerByte";

    /// <inheritdoc/>
    public string Source => "measured: half of what TLS adds to sending and receiving 32 KiB on this machine";

    /// <inheritdoc/>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample() => _exchange.Sample().PerByteNs;

    /// <inheritdoc/>
    public void Dispose() => _exchange.Dispose();
}
