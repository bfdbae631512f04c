using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The pieces in which modelled work is done. The simulation and the closed forms both read these values.</summary>
public static class Granularity
{
    /// <summary>The rate of a node above which transactions are submitted in groups.</summary>
    public const double GroupAbovePerSecond = 10_000;

    /// <summary>The bytes of reads or background writes after which a durable write gets its turn on the disk.</summary>
    public const long DiskChunkBytes = 256_000;

    /// <summary>A validator syncs a body of at most this many bytes together with its entry. With the reference costs, such a body delays
    /// that write by about half of the sync that it saves.</summary>
    public const long SmallBodyBytes = 32_000;

    /// <summary>The most pieces of work in a turn of a node's loop. A live loop sends as it goes, so a long turn would delay its first
    /// messages.</summary>
    public const int TurnPiecesMax = 8;

    /// <summary>Most transactions in a submission of the load driver. A driver that is late would otherwise sign for seconds, and then
    /// send megabytes at once.</summary>
    public const int SubmissionMax = 1_000;

    /// <summary>The least time between two submissions of the load driver to one node, unless the first was full.</summary>
    public static Duration SubmissionPause { get; } = Duration.FromMilliseconds(1);

    /// <summary>The longest time span of a group of arrivals.</summary>
    public static Duration GroupSpan(ExperimentDefinition experiment) =>
        Duration.Min(experiment.Costs.Quantum, experiment.Batching.MaxDelay / 10) / 4;

    /// <summary>Work on a NIC or an event loop that is shorter than this needs no event of its own. It still takes its time, but may
    /// change places with other work within this span.</summary>
    public static Duration Resolution(Duration quantum) => quantum / 100;

    /// <summary>The shortest piece into which a job is split for several cores.</summary>
    public static long PieceNanosecondsMin(CostTable costs) => Math.Max(1, costs.Quantum.Nanoseconds / 5);
}
