using static System.FormattableString;

namespace Aurigraph.Capacity.Hardware;

/// <summary>A kind of network disk, whose size and speed the buyer chooses. Prices are per month, and limits are those of one
/// volume.</summary>
/// <param name="Name">The name by which it is ordered.</param>
/// <param name="PricePerGiB">The price of its size; not negative.</param>
public sealed record VolumeType(string Name, double PricePerGiB)
{
    private const double MiB = 1 << 20;
    private const double GiB = 1 << 30;

    // Guesses: the volumes that one machine can attach, and the smallest volume of a kind whose speed follows its size.
    private const int AttachedMax = 24;
    private const double SpinningGiBMin = 125;

    /// <summary>Whether it is made of hard disks.</summary>
    public bool IsSpinning { get; init; }

    /// <summary>Operations per second that cost nothing.</summary>
    public double IncludedIops { get; init; }

    /// <summary>The price of each further one, from a number on; by rising number. Empty if they are not sold.</summary>
    public IReadOnlyList<(double From, double Price)> IopsPrices { get; init; } = [];

    /// <summary>MiB per second that cost nothing.</summary>
    public double IncludedMiBs { get; init; }

    /// <summary>The price of each further one; null if they are not sold.</summary>
    public double? PricePerMiBs { get; init; }

    /// <summary>MiB per second that it sustains for each TiB; null if its speed does not follow its size.</summary>
    public double? MiBsPerTiB { get; init; }

    /// <summary>The largest size.</summary>
    public double GiBMax { get; init; } = 16_384;

    /// <summary>The most operations per second; null if unknown.</summary>
    public double? IopsMax { get; init; }

    /// <summary>The most operations per second for each GiB.</summary>
    public double IopsPerGiBMax { get; init; } = double.PositiveInfinity;

    /// <summary>The most MiB per second; null if unknown.</summary>
    public double? MiBsMax { get; init; }

    /// <summary>The most MiB for each operation. The guess is an operation of 256 KiB.</summary>
    public double MiBPerOperation { get; init; } = 0.25;

    /// <summary>Latency of a random read in seconds; null if unknown.</summary>
    public Rated? ReadSeconds { get; init; }

    /// <summary>Latency of a durable write in seconds. The guess is that of flash behind a network.</summary>
    public Rated SyncSeconds { get; init; } = Rated.Guess(2e-3);

    /// <summary>The most bytes that one machine can attach of this kind.</summary>
    public double AttachedBytesMax => AttachedMax * GiBMax * GiB;

    private Rated Fastest => (PricePerMiBs, IncludedMiBs, MiBsMax) switch
    {
        (null, > 0, _) => Rated.Exact(IncludedMiBs),
        (_, _, { } most) => Rated.Exact(most),
        _ => Rated.Guess(Math.Max(125, IncludedMiBs)),
    };

    /// <summary>The fewest volumes that have a size and a speed together; null if a machine cannot attach so many.</summary>
    /// <param name="bytes">The size.</param>
    /// <param name="bandwidth">Bytes per second.</param>
    /// <param name="reads">Random reads per second. Flash provides them only if operations are sold.</param>
    internal DiskOffer? Providing(double bytes, double bandwidth, double reads)
    {
        // A volume of hard disks counts each separate request as 1 MiB of its bandwidth.
        if (IsSpinning)
            bandwidth += reads * MiB;
        double forReads = IopsPrices.Count > 0 ? reads / (IopsMax ?? double.PositiveInfinity) : 0;
        double count = Math.Ceiling(Math.Max(Math.Max(bytes / GiB / GiBMax, bandwidth / MiB / Fastest.Value), forReads));
        if (count > AttachedMax)
            return null;
        double wanted = Math.Max(IncludedMiBs, Math.Ceiling(bandwidth / MiB / count));
        double? iops = IopsFor(reads / count, wanted);
        double size = SizeFor(bytes / GiB / count, wanted, iops ?? 0);
        Rated speed = Fastest.AtMost(Rated.Exact(SpeedOf(size, wanted, iops)));
        double price = (size * PricePerGiB) + IopsPrice(iops ?? 0) + (Math.Max(0, speed.Value - IncludedMiBs) * (PricePerMiBs ?? 0));
        Rated? allReads = iops is { } each ? Rated.Exact(each * count) : null;
        DiskSpeed together = IsSpinning ? Spinning(speed, count, allReads)
            : DiskSpeed.Of(speed.Times(count * MiB), allReads, ReadSeconds, SyncSeconds);
        return new DiskOffer(Name, (int)count, count * size * GiB, together, count * price)
        {
            IsSpinning = IsSpinning,
            Provisioned = Invariant($"{size:N0} GiB") + (iops > IncludedIops && IopsPrices.Count > 0 ? Invariant($", {iops:N0} IOPS") : "")
                + (speed.Value > IncludedMiBs && PricePerMiBs is not null ? Invariant($", {speed.Value:N0} MiB/s") : ""),
        };
    }

    /// <summary>A sync or a random read takes as long as 1 MiB does, unless the seek takes longer (EC2 user guide, HDD volumes).</summary>
    private DiskSpeed Spinning(Rated mibsEach, double count, Rated? statedReads)
    {
        Rated AtLeastOneMiB(Rated seconds) => new(Math.Max(seconds.Value, 1 / mibsEach.Value), Math.Max(seconds.Low, 1 / mibsEach.High),
            Math.Max(seconds.High, 1 / mibsEach.Low), mibsEach.IsGuess || (seconds.IsGuess && seconds.High > 1 / mibsEach.Low));
        Rated reads = mibsEach.Times(count);
        return new DiskSpeed(
            reads.Times(MiB), reads.AtMost(statedReads ?? reads), AtLeastOneMiB(ReadSeconds ?? SyncSeconds), AtLeastOneMiB(SyncSeconds));
    }

    /// <summary>Syncs that follow each other without a pause are operations, too.</summary>
    private double? IopsFor(double reads, double speed)
    {
        if (IopsPrices.Count == 0)
            return IncludedIops > 0 ? IncludedIops : IopsMax;
        double needed = KeyText.TwoDigits(Math.Max(Math.Max(reads, speed / MiBPerOperation), 1 / SyncSeconds.Low));
        return Math.Min(Math.Max(IncludedIops, needed), Math.Min(IopsMax ?? double.PositiveInfinity, GiBMax * IopsPerGiBMax));
    }

    private double SizeFor(double stored, double speed, double iops)
    {
        double forSpeed = MiBsPerTiB is { } each ? Math.Max(SpinningGiBMin, 1_024 * speed / each) : 0;
        return Math.Min(GiBMax, Math.Ceiling(Math.Max(Math.Max(stored, forSpeed), iops / IopsPerGiBMax)));
    }

    private double SpeedOf(double size, double wanted, double? iops)
    {
        if (MiBsPerTiB is { } each)
            return size / 1_024 * each;
        return Math.Min(PricePerMiBs is null ? double.PositiveInfinity : wanted, iops * MiBPerOperation ?? double.PositiveInfinity);
    }

    private double IopsPrice(double iops)
    {
        double price = 0;
        foreach ((double from, double each) in IopsPrices.Reverse())
        {
            double above = Math.Max(0, iops - Math.Max(from, IncludedIops));
            (price, iops) = (price + (above * each), iops - above);
        }
        return price;
    }
}
