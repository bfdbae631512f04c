using System.Globalization;

namespace Aurigraph.Testbed.Sessions;

/// <summary>The counters of all processors of a machine, also of those that this process may not use, in ticks.</summary>
/// <param name="Used">By programs. Interrupts come from the run's own network and disk, and do not count.</param>
/// <param name="Stolen">By the host of a virtual machine.</param>
/// <param name="All">Idle ones too.</param>
/// <param name="Processors">The number of processors.</param>
internal sealed record ProcessorTicks(long Used, long Stolen, long All, int Processors)
{
    private const string Counters = "/proc/stat";

    /// <summary>Reads the counters of this machine; null unless it runs Linux.</summary>
    public static ProcessorTicks? Read()
    {
        if (!File.Exists(Counters))
            return null;
        string[] lines = [.. File.ReadLines(Counters).TakeWhile(line => line.StartsWith("cpu", StringComparison.Ordinal))];
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
        long[] ticks = [.. lines[0].Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(8)
            .Select(t => long.Parse(t, CultureInfo.InvariantCulture))];
        return new ProcessorTicks(ticks[0] + ticks[1] + ticks[2], ticks[7], ticks.Sum(), lines.Length - 1);
    }
}
