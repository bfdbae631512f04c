using Aurigraph.Capacity.Hardware;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Says in words what was read about a machine, so that a buyer can compare it with the list.</summary>
internal static class MachineFigures
{
    /// <summary>Such as <c>8 vCPUs (4 cores), 32 GB, 2 x 960 GB NVMe, 1 Gbit/s, 60 EUR a month</c>.</summary>
    /// <param name="type">The machine.</param>
    /// <param name="cores">Its cores, if the list states them.</param>
    /// <param name="disks">Its local disks in words.</param>
    /// <param name="currency">The currency of its price.</param>
    public static string Of(MachineType type, double? cores, string disks, string currency)
    {
        string shared = cores is { } stated ? Counted.Of((int)stated, "core")
            : $"{Counted.Of(type.HasSiblings ? type.Threads / 2 : type.Threads, "core")}, guessed";
        string nic = Bits(type.Nic.Value) + (type.Nic.IsGuess ? " (guessed)" : "");
        string price = Invariant($"{type.Price:#,0.##} {currency} a month");
        return $"{Counted.Of(type.Threads, "vCPU")} ({shared}), {Size(type.MemoryBytes)}, {disks}, {nic}, {price}";
    }

    /// <summary>A size in the unit in which it is a round number.</summary>
    public static string Size(double bytes)
    {
        double quarters = bytes / (1 << 28);
        if (double.IsInteger(quarters) && !double.IsInteger(bytes / 1e9))
            return Invariant($"{quarters / 4:#,0.##} GiB");
        return bytes >= 1e12 && double.IsInteger(Math.Round(bytes / 1e10, 6))
            ? Invariant($"{bytes / 1e12:#,0.##} TB") : Invariant($"{bytes / 1e9:#,0.##} GB");
    }

    private static string Bits(double bytesPerSecond) => bytesPerSecond >= 125e6
        ? Invariant($"{bytesPerSecond / 125e6:#,0.###} Gbit/s") : Invariant($"{bytesPerSecond / 125e3:0.#} Mbit/s");
}
