using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads bandwidths in tables, which may have any usual spelling of a unit.</summary>
public static class BandwidthReader
{
    /// <summary>Reads the bandwidth of a NIC, such as <c>10Gbps</c>.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? ReadNetwork(string text, out Bandwidth bandwidth)
    {
        string? error = Unit.NetworkBandwidth.Parse(Unit.NetworkBandwidth.Respelled(text), out decimal bits);
        bandwidth = Bandwidth.FromBitsPerSecond((double)bits);
        return error;
    }

    /// <summary>Reads the bandwidth of a disk, such as <c>500MB/s</c>.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? ReadDisk(string text, out Bandwidth bandwidth)
    {
        string? error = Unit.DiskBandwidth.Parse(Unit.DiskBandwidth.Respelled(text), out decimal bytes);
        bandwidth = new Bandwidth((double)bytes);
        return error;
    }
}
