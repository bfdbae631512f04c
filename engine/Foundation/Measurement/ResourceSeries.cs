namespace Aurigraph.Measurement;

/// <summary>What a container used and did over the whole run.</summary>
/// <param name="Container">ID of the container.</param>
/// <param name="Host">The host whose NIC and disk it shares; null if it has its own.</param>
/// <param name="MemoryLimit">Memory limit, bytes.</param>
/// <param name="Rows">Consecutive parts of the run, in order.</param>
public sealed record ResourceSeries(string Container, string? Host, long MemoryLimit, IReadOnlyList<ResourceRow> Rows);

/// <summary>What a container used and did in one part of the run: a second, or several if the run is long.</summary>
public sealed record ResourceRow
{
    /// <summary>Start of the part, seconds.</summary>
    public required double Second { get; init; }

    /// <summary>Length of the part, seconds.</summary>
    public required double Seconds { get; init; }

    /// <summary>Busy share of its cores, or of its CPU quota.</summary>
    public double Cpu { get; init; }

    /// <summary>Mean number of messages and jobs that waited for a core; null if not measured.</summary>
    public double? CpuQueue { get; init; }

    /// <summary>Busy share of its disk, or its host's.</summary>
    public double Disk { get; init; }

    /// <summary>Mean number of operations that waited for the disk; null if not measured.</summary>
    public double? DiskQueue { get; init; }

    /// <summary>Busy share of the sending side of its NIC, or its host's; 0 if unlimited.</summary>
    public double Egress { get; init; }

    /// <summary>Busy share of the receiving side of its NIC, or its host's; 0 if unlimited.</summary>
    public double Ingress { get; init; }

    /// <summary>Bytes sent through that NIC per second.</summary>
    public double EgressBytesPerSecond { get; init; }

    /// <summary>Bytes received through that NIC per second.</summary>
    public double IngressBytesPerSecond { get; init; }

    /// <summary>Share of the time in which the validator that applied the most was applying entries; null if not measured.</summary>
    public double? Apply { get; init; }

    /// <summary>Share of the time in which a limit on batches in flight held work back, of the node held back the longest.</summary>
    public double Window { get; init; }

    /// <summary>Memory by account at the end of the part, or at its fullest if it was never fuller before.</summary>
    public MemoryByAccount Memory { get; init; } = new(0, 0, 0, 0, 0, 0, 0);

    /// <summary>How often memory was refused because the limit would have been exceeded.</summary>
    public long MemoryRefusals { get; init; }

    /// <summary>Transactions that its nodes admitted and that are not final, at the end of the part.</summary>
    public long Backlog { get; init; }

    /// <summary>For how long its slowest running node has lacked a committed entry, in milliseconds, at the end of the worst second of the
    /// part; null if none of its nodes follows the log.</summary>
    public double? LagMs { get; init; }

    /// <summary>Transactions that its nodes admitted and that became final.</summary>
    public long Final { get; init; }

    /// <summary>Mean time that these transactions spent in each phase; null if there are none.</summary>
    public PhaseMeans? Phases { get; init; }

    /// <summary>Transactions that its nodes rejected.</summary>
    public RejectionCounts Rejections { get; init; }

    /// <summary>Joins two consecutive parts. Shares and rates are means over both; memory is that of the fuller part.</summary>
    public static ResourceRow Join(ResourceRow first, ResourceRow second)
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        double share = first.Seconds / (first.Seconds + second.Seconds);
        double Mean(double a, double b) => (a * share) + (b * (1 - share));
        double? Known(double? a, double? b) => a is { } x && b is { } y ? Mean(x, y) : a ?? b;
        return new ResourceRow
        {
            Second = first.Second,
            Seconds = first.Seconds + second.Seconds,
            Cpu = Mean(first.Cpu, second.Cpu),
            CpuQueue = Known(first.CpuQueue, second.CpuQueue),
            Disk = Mean(first.Disk, second.Disk),
            DiskQueue = Known(first.DiskQueue, second.DiskQueue),
            Egress = Mean(first.Egress, second.Egress),
            Ingress = Mean(first.Ingress, second.Ingress),
            EgressBytesPerSecond = Mean(first.EgressBytesPerSecond, second.EgressBytesPerSecond),
            IngressBytesPerSecond = Mean(first.IngressBytesPerSecond, second.IngressBytesPerSecond),
            Apply = Known(first.Apply, second.Apply),
            Window = Mean(first.Window, second.Window),
            Memory = first.Memory.Total > second.Memory.Total ? first.Memory : second.Memory,
            MemoryRefusals = first.MemoryRefusals + second.MemoryRefusals,
            Backlog = second.Backlog,
            LagMs = first.LagMs is null || second.LagMs > first.LagMs ? second.LagMs : first.LagMs,
            Final = first.Final + second.Final,
            Phases = PhaseMeans.Join(first.Phases, first.Final, second.Phases, second.Final),
            Rejections = first.Rejections + second.Rejections,
        };
    }
}

/// <summary>Mean time of transactions in each phase of finality, milliseconds.</summary>
public sealed record PhaseMeans(double Admission, double Batching, double Dissemination, double Ordering, double Apply)
{
    /// <summary>Returns the means over two groups of transactions.</summary>
    public static PhaseMeans? Join(PhaseMeans? first, long firstCount, PhaseMeans? second, long secondCount)
    {
        if (first is null || second is null)
            return first ?? second;
        double share = firstCount / (double)Math.Max(1, firstCount + secondCount);
        double Mean(double a, double b) => (a * share) + (b * (1 - share));
        return new PhaseMeans(
            Mean(first.Admission, second.Admission), Mean(first.Batching, second.Batching), Mean(first.Dissemination, second.Dissemination),
            Mean(first.Ordering, second.Ordering), Mean(first.Apply, second.Apply));
    }
}

/// <summary>Rejected transactions by reason.</summary>
/// <param name="Overloaded">The mempool was full.</param>
/// <param name="Memory">The container had no memory left.</param>
/// <param name="Unreachable">The node was down.</param>
/// <param name="Invalid">The signature was not that of the payer.</param>
public readonly record struct RejectionCounts(long Overloaded, long Memory, long Unreachable, long Invalid)
{
    /// <summary>The sum over all reasons.</summary>
    public long Total => Overloaded + Memory + Unreachable + Invalid;

    /// <summary>Adds the counts of each reason.</summary>
    public static RejectionCounts operator +(RejectionCounts left, RejectionCounts right) => new(
        left.Overloaded + right.Overloaded, left.Memory + right.Memory, left.Unreachable + right.Unreachable, left.Invalid + right.Invalid);
}
