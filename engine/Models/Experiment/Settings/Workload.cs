using Aurigraph.Applications.Mixes;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The offered load.</summary>
public sealed record Workload
{
    /// <summary>Size of a plain transfer without its signature.</summary>
    public required ByteCount TransactionSize { get; init; }

    /// <summary>The kinds of transactions, as the scenario states them or as its application makes them; null if all are plain
    /// transfers.</summary>
    public TransactionMix? Mix { get; init; }

    /// <summary>The mean size of a transaction without its signature.</summary>
    public ByteCount MeanSize => Mix is null ? TransactionSize : new((long)Math.Round(Mix.Mean(kind => kind.Size.Bytes)));

    /// <summary>The accounts that a transaction names and changes on average, as multiples of the two that a transfer has.</summary>
    public (double Named, double Written) AccountsInTransfers =>
        Mix is null ? (1, 1) : (Mix.Mean(kind => kind.Reads + kind.Writes) / 2, Mix.Mean(kind => kind.Writes) / 2);

    /// <summary>How arrivals are spaced.</summary>
    public required ArrivalProcess Arrival { get; init; }

    /// <summary>One-way latency between a client and an admitting node.</summary>
    public required Duration ClientLatency { get; init; }

    /// <summary>The host whose cores the load driver uses in a simulation; null if it runs elsewhere.</summary>
    public string? ClientHost { get; init; }

    /// <summary>How clients submit.</summary>
    public ClientProtocol Protocol { get; init; }

    /// <summary>Whether clients of a public protocol use TLS.</summary>
    public bool UsesTls { get; init; }

    /// <summary>Whether the clients of a node that is down or not ready turn to the other admitting nodes, as
    /// <see cref="GatewayChecks"/> says.</summary>
    public bool FailsOver { get; init; }

    /// <summary>Whether clients keep a transaction that has no answer, and send the same one again. It needs ordered nonces.</summary>
    public bool Resends { get; init; }

    /// <summary>The role of the nodes that admit transactions.</summary>
    public required NodeRole SubmitTo { get; init; }

    /// <summary>Whether clients submit only to the leader. The role is then that of validators.</summary>
    public bool ToLeader { get; init; }

    /// <summary>Zipf exponent of the load on admitting nodes: the k-th node gets a share of k^-s. 0 for equal shares.</summary>
    public double Imbalance { get; init; }

    /// <summary>What clients do after a rejection; null for nothing.</summary>
    public RetryPolicy? Retry { get; init; }

    /// <summary>The accounts that transactions use.</summary>
    public Accounts Accounts { get; init; } = new(1_000_000, 0);

    /// <summary>Load in bursts; null for none. The mean rate remains that of the stages.</summary>
    public Burst? Burst { get; init; }

    /// <summary>A measured load curve: relative rates for each second from the start of the run, at least for as long as the load lasts;
    /// null for none. The load in a second is the rate of the stages times its value, divided by the mean value over the load
    /// time.</summary>
    public IReadOnlyList<double>? Trace { get; init; }

    /// <summary>How long each value of <see cref="Trace"/> applies: a second, or longer in a scale model.</summary>
    public Duration TraceStep { get; init; } = Duration.FromSeconds(1);

    /// <summary>Clients that wait for an answer; null for an open load. The rates of the stages are then an upper limit.</summary>
    public ClosedLoop? Closed { get; init; }

    /// <summary>Clients of the key-value store; null if there are none.</summary>
    public ClientOperations? Operations { get; init; }

    /// <summary>Queries of a balance for each transaction that the stages offer; 0 for none. They go to the admitting nodes.</summary>
    public double QueriesPerTransaction { get; init; }

    /// <summary>The offered rate over time, without gaps from 0.</summary>
    public required IReadOnlyList<LoadStage> Stages { get; init; }

    /// <summary>The mean load of a day as a share of the peak, above 0 and at most 1; null if the stages and the trace say what it is.
    /// Only what looks beyond a run uses it.</summary>
    public double? MeanShare { get; init; }

    /// <summary>The highest rate of the stages, transactions per second; 0 if they offer none.</summary>
    public double PeakRate => Stages.Select(s => Math.Max(s.From.PerSecond, s.To.PerSecond)).DefaultIfEmpty(0).Max();

    /// <summary>Mean rate of the stages in a time span, transactions per second.</summary>
    /// <param name="from">Start of the span, from the start of the run.</param>
    /// <param name="until">End of the span; after its start.</param>
    public double MeanRate(Duration from, Duration until)
    {
        double transactions = 0;
        foreach (LoadStage stage in Stages)
        {
            Duration begin = Duration.Max(from, stage.Start), end = Duration.Min(until, stage.End);
            if (end > begin)
                transactions += stage.RateAt((begin + end) / 2).PerSecond * (end - begin).Seconds;
        }
        return transactions / (until - from).Seconds;
    }
}

/// <summary>How arrivals are spaced.</summary>
public enum ArrivalProcess
{
    /// <summary>Exponential gaps.</summary>
    Poisson,

    /// <summary>Equal gaps.</summary>
    Constant,
}

/// <summary>A section of the load, in which the rate changes linearly.</summary>
/// <param name="Start">From the start of the run.</param>
/// <param name="End">From the start of the run.</param>
/// <param name="From">Rate at the start.</param>
/// <param name="To">Rate at the end; equal to <paramref name="From"/> if constant.</param>
public sealed record LoadStage(Duration Start, Duration End, Rate From, Rate To)
{
    /// <summary>The rate at a time within the section.</summary>
    /// <param name="at">From the start of the run.</param>
    public Rate RateAt(Duration at) =>
        new(From.PerSecond + ((To.PerSecond - From.PerSecond) * ((at - Start).Seconds / (End - Start).Seconds)));
}

/// <summary>Clients submit transactions again.</summary>
/// <param name="After">Time from a rejection or time-out to the next attempt.</param>
/// <param name="Max">Largest number of retries; at least 1.</param>
/// <param name="Timeout">How long a client waits for an answer before it tries again; null if it waits for ever.</param>
public sealed record RetryPolicy(Duration After, int Max, Duration? Timeout = null);

/// <summary>The accounts that transactions use.</summary>
/// <param name="Count">Number of accounts; at least 1.</param>
/// <param name="Zipf">Zipf exponent of their popularity; 0 if all are equally popular.</param>
public sealed record Accounts(long Count, double Zipf)
{
    /// <summary>The value of <see cref="Records"/> if a scenario states none.</summary>
    public const long UsualRecords = 1_000;

    /// <summary>The highest value of <see cref="AddedRecords"/>. So many of the largest records still have a size that fits into a
    /// <see cref="ByteCount"/>.</summary>
    public const long AddedRecordsMax = 8_000_000_000_000;

    /// <summary>Share of the accounts that exist when the run starts, from 0 to 1. Each of the others is created by its first transaction,
    /// which makes the state grow.</summary>
    public double Existing { get; init; } = 1;

    /// <summary>The number of records that an application is asked to set up beside the accounts; not negative.</summary>
    public long Records { get; init; } = UsualRecords;

    /// <summary>The number of records that the load assumes, because its application can generate no call without any. It is 0 unless
    /// <see cref="Records"/> is 0. Nothing sets these records up.</summary>
    public long AssumedRecords { get; init; }

    /// <summary>The number of records among which the load draws.</summary>
    public long DrawnRecords => Math.Max(Records, AssumedRecords);

    /// <summary>The number of records that the load has added by the time that a projection describes; not negative.</summary>
    public long AddedRecords { get; init; }

    /// <summary>The number of ranks over which the popularity of records is distributed, if that is more than there are records; not
    /// negative.</summary>
    public long RecordRanks { get; init; }

    /// <summary>Number of accounts that exist when the run starts.</summary>
    public long AtStart => (long)Math.Round(Count * Existing);

    /// <summary>How often each of so many records is used. There is at least one.</summary>
    public AccountPopularity PopularityOfRecords(long records) => new(records, Zipf, RecordRanks);
}

/// <summary>Load that alternates between a high and a low rate. The mean remains the rate of the stage.</summary>
/// <param name="Factor">High rate relative to the rate of the stage: above 1, and at most (on + off) / on, where the low rate is 0.</param>
/// <param name="On">How long the high rate lasts. Each period begins with it.</param>
/// <param name="Off">How long the low rate lasts.</param>
public sealed record Burst(double Factor, Duration On, Duration Off);

/// <summary>Clients that wait for an answer.</summary>
/// <param name="Clients">Number of clients.</param>
/// <param name="Think">Time from an answer to the client's next submission. An answer says that the transaction is final or
/// rejected.</param>
/// <param name="Timeout">How long a client waits before it continues after its node has died with its transaction.</param>
public sealed record ClosedLoop(int Clients, Duration Think, Duration Timeout);
