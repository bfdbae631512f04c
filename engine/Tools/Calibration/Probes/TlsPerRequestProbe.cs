namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time that TLS adds to a request and its reply at either end, without their bytes.</summary>
internal sealed class TlsPerRequestProbe : ICostProbe
{
    private readonly TlsExchange _exchange = new();

    /// <inheritdoc/>
    public string Key => "tlsPerRequest";

    /// <inheritdoc/>
    public string Source => "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm";

    /// <inheritdoc/>
    public double Substitute => 0.5;

    /// <inheritdoc/>
    public double Sample() => _exchange.Sample().PerRequestNs;

    /// <inheritdoc/>
    public void Dispose() => _exchange.Dispose();
}
