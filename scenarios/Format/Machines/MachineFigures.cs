using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Scenarios.Machines;

/// <summary>What was read about a machine. It says so in words, so that a buyer can compare it with the list.</summary>
internal sealed record MachineFigures
{
    public int Threads { get; init; }

    /// <summary>Null if the list does not state them.</summary>
    public int? Cores { get; init; }

    public bool Bursts { get; init; }

    public bool Shares { get; init; }

    public bool IsArm { get; init; }

    public DiskCell? Disks { get; init; }

    /// <summary>What the disks would offer, even if they are not used.</summary>
    public DiskOffer? Local { get; init; }

    public NetworkCell? Network { get; init; }

    public ListedPrice Price { get; init; }

    /// <summary>Such as <c>8 vCPUs (4 cores), 32 GB, no local disk, 1 Gbit/s, 60 EUR a month</c>.</summary>
    /// <param name="type">The machine as it is used.</param>
    public string Of(MachineType type) =>
        $"{ProcessorWords(type)}, {Size(type.MemoryBytes)}, {DiskWords(type)}, {NicWords(type)}, {PriceWords()}";

    private static string Remarked(string text, params string?[] remarks) =>
        remarks.Any(remark => remark is not null) ? $"{text} ({string.Join(", ", remarks.OfType<string>())})" : text;

    /// <summary>A size in the unit in which it has the fewest digits.</summary>
    private static string Size(double bytes) =>
        new[] { (Size: 1e9, Name: "GB"), (Size: 1 << 30, Name: "GiB"), (Size: 1e12, Name: "TB"), (Size: 1L << 40, Name: "TiB") }
            .Where(unit => unit.Size < 1e12 || bytes >= unit.Size)
            .OrderBy(unit => Invariant($"{bytes / unit.Size:0.######}").Count(char.IsAsciiDigit))
            .Select(unit => Invariant($"{bytes / unit.Size:#,0.###} {unit.Name}")).First();

    private static string Bits(double bytesPerSecond) => bytesPerSecond >= 125e6
        ? Invariant($"{bytesPerSecond / 125e6:#,0.###} Gbit/s") : Invariant($"{bytesPerSecond / 125e3:0.#} Mbit/s");

    private string ProcessorWords(MachineType type) => Remarked(Counted.Of(Threads, "vCPU"),
        Cores is { } cores ? Counted.Of(cores, "core")
            : $"{Counted.Of(type.HasSiblings ? type.Threads / 2 : type.Threads, "core")} guessed",
        type.Threads < Threads ? $"{Counted.Of(type.Threads, "vCPU")} used" : null,
        Bursts ? "bursting" : Shares ? "shared" : null,
        IsArm ? "Arm" : null);

    private string DiskWords(MachineType type) => Disks is null || Local is null ? "no local disk" : Remarked(
        $"{(Disks.Count is { } count ? $"{count} x " : "")}{Size(Disks.Each)} {Disks.Medium ?? "disk"}",
        Disks.Raid is { } level ? $"RAID {level} with {Size(Local.Bytes)} usable" : null,
        Disks.Medium is null && type.Local is not null ? $"{(Disks.IsSpinning ? "HDD" : "SSD")} guessed" : null,
        Local.IsErasedByStop ? "erased by a stop" : null,
        type.Local is null ? "not used" : Local.Speed.Bandwidth.IsGuess || Local.Speed.SyncSeconds.IsGuess ? "speed guessed" : null);

    private string NicWords(MachineType type) => Network switch
    {
        null => $"{Bits(type.Nic.Value)} (guessed)",
        { IsBurst: true } burst => $"up to {Bits(burst.Speed)} ({Bits(type.Nic.Value)} guessed as sustained)",
        _ => Bits(type.Nic.Value),
    };

    private string PriceWords() => Remarked(
        Invariant($"{Price.Monthly:#,0.00} {Price.Currency} a month").Replace(".00 ", " ", StringComparison.Ordinal),
        Price.TimesAMonth == Bill.HoursPerMonth ? Invariant($"{Price.Amount:0.######} an hour") : null);
}
