using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Compares the kernel's limits on TCP buffers with what a design needs. A node cannot help itself: without privileges, a size
/// that it sets on a socket is cut to another limit, and turns the kernel's own tuning off.</summary>
internal static class KernelBuffers
{
    /// <summary>A warning with cause and remedy; null if the limits are high enough, or if the system is not Linux.</summary>
    public static string? Shortage(ExperimentDefinition experiment)
    {
        if (!OperatingSystem.IsLinux() || TcpBuffers.Of(experiment) is not { } needed)
            return null;
        List<(string Finding, string Assignment)> faults = [];
        foreach ((string key, string value) in needed.Settings)
        {
            if (FaultOf(key, needed.LeastBytes) is { } finding)
                faults.Add((finding, $"{key}='{value}'"));
        }
        return faults.Count == 0 ? null
            : $"the scenario's load needs TCP buffers of {NumberFormat.Bytes(needed.LeastBytes)}, but "
                + $"{string.Join(" and ", faults.Select(f => f.Finding))}. {needed.Cause} "
                + $"Run as root, and then restart the node: sysctl -w {string.Join(' ', faults.Select(f => f.Assignment))}";
    }

    private static string? FaultOf(string key, long leastBytes)
    {
        try
        {
            string numbers = File.ReadAllText($"/proc/sys/{key.Replace('.', '/')}");
            long limit = long.Parse(numbers.Trim().Split('\t', ' ')[^1], CultureInfo.InvariantCulture);
            return limit >= leastBytes ? null : $"{key} allows only {NumberFormat.Bytes(limit)}";
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or FormatException)
        {
            return $"{key} cannot be checked ({problem.Message})";
        }
    }
}
