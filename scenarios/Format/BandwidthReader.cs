using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads bandwidths in the notation of scenario files, for use in other files.</summary>
public static class BandwidthReader
{
    /// <summary>Reads the bandwidth of a NIC, such as <c>10Gbps</c>.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? ReadNetwork(string text, out Bandwidth bandwidth)
    {
        string? error = Unit.NetworkBandwidth.Parse(text, out decimal bits);
        bandwidth = Bandwidth.FromBitsPerSecond((double)bits);
        return error;
    }

    /// <summary>Reads the bandwidth of a disk, such as <c>500MB/s</c>.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? ReadDisk(string text, out Bandwidth bandwidth)
    {
        string? error = Unit.DiskBandwidth.Parse(text, out decimal bytes);
        bandwidth = new Bandwidth((double)bytes);
        return error;
    }
}
