using System.Net.Sockets;

namespace Aurigraph.Live.Network;

/// <summary>Keeps a quarter of the process's file descriptors free of incoming connections: stores and connections to peers need them, and
/// the runtime ends the process when there are none.</summary>
/// <param name="limit">Maximum number of open descriptors of the process.</param>
internal sealed class DescriptorReserve(long limit)
{
    private const string LimitsFile = "/proc/self/limits";
    private const string LimitName = "Max open files";

    /// <summary>The reserve of this process. Without limits if the system does not state one.</summary>
    public static DescriptorReserve OfProcess { get; } = new(LimitOfProcess());

    /// <summary>Whether a new connection takes a descriptor of the reserve.</summary>
    /// <remarks>The system gives each socket the lowest free number, so the number says how many are in use (POSIX).</remarks>
    public bool IsUsedBy(Socket socket) => socket.Handle >= limit - (limit / 4);

    private static long LimitOfProcess()
    {
        if (!File.Exists(LimitsFile))
            return long.MaxValue;
        string line = File.ReadLines(LimitsFile).FirstOrDefault(l => l.StartsWith(LimitName, StringComparison.Ordinal), "");
        string? soft = line[Math.Min(line.Length, LimitName.Length)..].Split(' ', StringSplitOptions.RemoveEmptyEntries).FirstOrDefault();
        return long.TryParse(soft, out long limit) ? limit : long.MaxValue;
    }
}
