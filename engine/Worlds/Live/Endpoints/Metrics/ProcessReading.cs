namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>CPU and memory use of this process. Nodes that share a process report the same values.</summary>
/// <param name="CpuSeconds">CPU time since the process started, user and kernel, in seconds.</param>
/// <param name="ResidentBytes">Resident memory.</param>
internal readonly record struct ProcessReading(double CpuSeconds, long ResidentBytes)
{
    /// <summary>Reads the current values.</summary>
    public static ProcessReading Now() => new(
        OperatingSystem.IsWindows() || OperatingSystem.IsLinux() || OperatingSystem.IsMacOS()
            ? Environment.CpuUsage.TotalTime.TotalSeconds
            : 0,
        Environment.WorkingSet);
}
