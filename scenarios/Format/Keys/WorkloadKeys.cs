using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>workload</c>.</summary>
internal static class WorkloadKeys
{
    public static readonly Key<Rate> StageRate = new("rate", Quantities.Rate, "Transactions offered per second.") { IsRequired = true };
    public static readonly Key<Duration?> For = new("for", Quantities.OptionalTime.Positive().Or("rest", null),
        "Length of the stage. The last stage may say `rest`: until the end of the load.") { IsRequired = true };
    public static readonly GroupShape Steady = new("a stage", StageRate, For) { Flow = true };
    public static readonly Key<Rate> RampTo = new("rampTo", Quantities.Rate,
        "Rate at the end of the stage. The rate changes linearly, starting from the rate of the previous " +
        "stage or from 0.") { IsRequired = true };
    public static readonly Key<Duration> Over = new("over", Quantities.Time.Positive(), "Length of the stage.") { IsRequired = true };
    public static readonly GroupShape Ramp = new("a stage", RampTo, Over) { Flow = true };
    public static readonly VariantShape Stage = new("a stage", null, ("rate", Steady), ("rampTo", Ramp));

    /// <summary>Most rates in a trace.</summary>
    public const int MaxTraceRates = 50_000;

    /// <summary>Longest step of a trace, in seconds.</summary>
    public const int MaxStepSeconds = 86_400;

    public static readonly Key<double> BurstFactor = new("factor", Quantities.Number.Between(1, 1e6),
        "High rate divided by the rate of the stage. At most (on + off) / on: the low rate is then 0.") { IsRequired = true };
    public static readonly Key<Duration> BurstOn = new("on", Quantities.Time.Positive(),
        "How long the high rate lasts. Each period starts with it, the first at the start of the run.") { IsRequired = true };
    public static readonly Key<Duration> BurstOff = new("off", Quantities.Time.Positive(),
        "How long the low rate lasts. The low rate keeps the mean at the rate of the stage.") { IsRequired = true };
    public static readonly Key<KeyValues> Burst = new("burst", new GroupShape("a burst", BurstFactor, BurstOn, BurstOff) { Flow = true },
        "Load that alternates between a high and a low rate. Gaps between transactions are exponential.") { IsRequired = true };
    public static readonly GroupShape BurstForm = new("an arrival process", Burst) { Flow = true };

    public static readonly Key<string> Trace = new("trace", TextShape.File,
        "CSV file with the shape of the load: a column of times, and one of counts, rates or a counter. The file must cover the load; " +
        "the rest of it is ignored. The load in a second is the rate of the stage, times that second's rate in the file divided by the " +
        "mean rate. Gaps between transactions are exponential.") { IsRequired = true };
    public static readonly GroupShape TraceForm = new("an arrival process",
        Trace, TableKeys.LoadColumn, TableKeys.Sum, TableKeys.Values, TableKeys.IsDayFirst, TableKeys.DecimalMark) { Flow = true };

    public static readonly Key<IReadOnlyList<ListItem<double>>> Rates = new("rates",
        new ListShape<double>(Quantities.Relative, 1, MaxTraceRates),
        "The rates of a trace, one for each `step`, instead of a file.") { IsRequired = true };
    public static readonly Key<Duration> Step = new("step",
        Quantities.Time.Between(Duration.FromSeconds(1), Duration.FromSeconds(MaxStepSeconds)),
        "How long each of the `rates` lasts.") { DefaultNote = "`1s`" };
    public static readonly GroupShape RatesForm = new("an arrival process", Rates, Step) { Flow = true };

    public static readonly Key<int> Clients = new("clients", Quantities.Count.Between(1, 10_000_000),
        "Number of clients, over all admitting nodes.") { IsRequired = true };
    public static readonly Key<Duration> Think = new("think", Quantities.Time,
        "Time from an answer (final or rejected) to the next submission.") { IsRequired = true };
    public static readonly Key<Duration> ClientTimeout = new("timeout", Quantities.Time.Positive(),
        "A client whose node dies with its transaction continues after this time.") { Default = "1s" };
    public static readonly Key<KeyValues> Closed = new("closed",
        new GroupShape("a closed loop", Clients, Think, ClientTimeout) { Flow = true },
        "Clients that wait for an answer before they submit again. The rates of the stages are then an upper limit.") { IsRequired = true };
    public static readonly GroupShape ClosedForm = new("an arrival process", Closed) { Flow = true };

    public static readonly Key<Duration> RetryAfter = new("after", Quantities.Latency.Positive(),
        "Time from a rejection or time-out to the next attempt.") { IsRequired = true };
    public static readonly Key<int> RetryMax = new("max", Quantities.Integer.Between(1, 1_000),
        "Most attempts after the first.") { IsRequired = true };
    public static readonly Key<Duration> RetryTimeout = new("timeout", Quantities.Latency.Positive(),
        "How long a client waits for an answer before it tries again. The network still processes the earlier attempt.")
        { DefaultNote = "for ever" };
    public static readonly Key<double> Zipf = new("zipf", Quantities.Number.AtMost(10),
        "Exponent: the share of the k-th node is proportional to k^-zipf.") { IsRequired = true };
    public static readonly Key<double> SkewZipf = new("zipf", Quantities.Number.AtMost(10),
        "Exponent: the use of the k-th account is proportional to k^-zipf.") { IsRequired = true };
    public static readonly Key<Either<string>> Skew = new("skew",
        new EitherShape<string>(new ChoiceShape<string>(("none", "none")), new GroupShape("a skew", SkewZipf) { Flow = true }),
        "How unevenly transactions use the accounts.") { Default = "none" };
    public static readonly Key<int> AccountCount = new("count", Quantities.Count.Between(1, 2_000_000_000),
        "Number of accounts.") { Default = "1M" };
    public static readonly Key<double> AccountsExisting = new("existing", Quantities.Probability,
        "Share of the accounts that exist when the run starts. Each of the others is created by its first " +
        "transaction.") { Default = "100%" };
    private static readonly ChoiceShape<string> NoneAlone = new(("none", "none"));

    public static readonly Key<Duration> ClientLatency = new("latency", Quantities.Latency,
        "Latency between client and admitting node, in each direction.") { Default = "0ms" };
    public static readonly Key<string> ClientHost = new("host", TextShape.Name,
        "`id` of the host whose cores the load driver shares with nodes in a simulation, as it does in `run --live`.")
        { DefaultNote = "none: clients run elsewhere" };
    public static readonly Key<ClientProtocol> Protocol = new("protocol",
        new ChoiceShape<ClientProtocol>([.. Enum.GetValues<ClientProtocol>().Select(protocol => (protocol.Name(), protocol))]),
        "How clients submit. `http` and `grpc`: one request for each transaction, and one for its status. `grpc-batch`: a stream of " +
        "batches. `driver`: the private protocol of the load driver.") { DefaultNote = "`driver`" };
    public static readonly Key<bool> ClientTls = new("tls", new SwitchShape(),
        "Whether clients of a public protocol use TLS. Live nodes then need `live.certificates`, and take no transactions in plain text.")
        { DefaultNote = "`false`" };
    public static readonly Key<bool> Failover = new("failover", new SwitchShape(),
        "Whether clients turn to the other admitting nodes, as behind the gateway of a rollout, when their node is down " +
        "or not ready, and to the other gateways when theirs has been " +
        $"lost for {NumberFormat.Span(GatewayChecks.SwitchDelay.Seconds)}. Without it, they stay with their node and their gateway.")
    {
        DefaultNote = "`false`",
    };
    public static readonly Key<bool> Resend = new("resend", new SwitchShape(),
        "Whether clients keep each transaction until it is final or rejected, and send the same one again if their node is lost. " +
        "It needs `storage.nonces: ordered`, so that nothing is paid twice.") { DefaultNote = "`false`" };

    public static readonly Key<ByteCount> TransactionSize = new("transactionSize",
        Quantities.Size.Between(new ByteCount(1), new ByteCount(100_000_000)),
        "Size of a plain transfer without its signature.") { Default = "250B" };
    public static readonly Key<Either<ArrivalProcess>> Arrival = new("arrival",
        new EitherShape<ArrivalProcess>(new ChoiceShape<ArrivalProcess>(("poisson", ArrivalProcess.Poisson),
        ("constant", ArrivalProcess.Constant)),
        new VariantShape("an arrival process", null, ("burst", BurstForm), ("trace", TraceForm), ("closed", ClosedForm),
        ("rates", RatesForm))), "When transactions arrive. `poisson`: with exponential gaps. `constant`: with equal gaps. " +
        "A group describes bursts, a trace, or clients that wait for answers.") { Default = "poisson" };
    public static readonly Key<Either<string>> Retry = new("retry",
        new EitherShape<string>(NoneAlone, new GroupShape("a retry", RetryAfter, RetryMax, RetryTimeout) { Flow = true }),
        "What clients do after a rejection or a time-out. A repeated transaction counts as a new one.") { Default = "none" };
    public static readonly Key<KeyValues> Client = new("client",
        new GroupShape("the client group", ClientLatency, ClientHost, Failover, Resend, Protocol, ClientTls) { Flow = true },
        "Connection between clients and their node.") { Default = "{}" };
    public static readonly Key<SubmitTarget> SubmitTo = new("submitTo",
        new ChoiceShape<SubmitTarget>(("validator", new(NodeRole.Validator)), ("business", new(NodeRole.Business)),
        ("slim", new(NodeRole.Slim)), ("leader", new(NodeRole.Validator, ToLeader: true))),
        "Which nodes admit transactions: all nodes of a role, or with `leader` only the current leader. " +
        "Clients are refused while there is no leader.") { Default = "business" };
    public static readonly Key<Either<string>> Imbalance = new("imbalance",
        new EitherShape<string>(NoneAlone, new GroupShape("an imbalance", Zipf) { Flow = true }),
        "How unevenly clients use the admitting nodes. The first by name gets the most.") { Default = "none" };
    public static readonly Key<KeyValues> Accounts = new("accounts",
        new GroupShape("the accounts group", AccountCount, Skew, AccountsExisting) { Flow = true },
        "Accounts that transactions read and write.") { Default = "{}" };
    public static readonly Key<int> RecordsExisting = new("existing", Quantities.Count.Between(0, 2_000_000_000),
        "Number of records that the ledger starts with. Your own application is asked to set up so many.") { Default = "1K" };
    public static readonly Key<long> RecordsAdded = new("added",
        new QuantityShape<long>(Unit.Count, d => (long)d, v => v).AtMost(Experiment.Accounts.AddedRecordsMax),
        "Number of records that the load has added since then. Use it to project an older ledger; real nodes ignore it.")
    { DefaultNote = "`0`" };
    public static readonly Key<long> RecordRanks = new("ranks",
        new QuantityShape<long>(Unit.Count, d => (long)d, v => v).AtMost(Experiment.Accounts.AddedRecordsMax),
        "Number of ranks that `workload.accounts.skew` is distributed over for records. The use of the ranks beyond the number of " +
        "records is spread evenly over all records. YCSB has ten billion ranks.") { DefaultNote = "the number of records" };
    public static readonly Key<KeyValues> Records = new("records",
        new GroupShape("the records group", RecordsExisting, RecordsAdded, RecordRanks) { Flow = true },
        "The records of a mix or of your own application.") { DefaultNote = "1,000 records, if the load uses any" };
    public static readonly Key<Either<string>> Operations = new("operations", new EitherShape<string>(NoneAlone, OperationKeys.Group),
        "Clients of a small key-value store on the validators, in addition to the transactions. Any validator answers reads, " +
        "and the leader orders writes. The results are checked for linearizability.") { Default = "none" };
    public static readonly Key<double> QueriesPerTransaction = new("perTransaction", Quantities.Number.AtMost(10_000),
        "Queries for each transaction that the stages offer. If 70 % of all requests are queries, this is 70 / 30 = 2.33.")
    { Default = "0" };
    public static readonly Key<KeyValues> Queries = new("queries",
        new GroupShape("the queries group", QueriesPerTransaction) { Flow = true },
        "Queries of balances, which clients send to the admitting nodes over their protocol.") { DefaultNote = "none" };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Stages = new("stages", new ListShape<KeyValues>(Stage, 1, 1_000),
        "Offered load over time. The stages start at 0 and must cover `warmup` and `duration`.") { IsRequired = true };
    public static readonly Key<double> MeanShare = new("meanShare", Quantities.Probability.Positive(),
        "The mean load of a day, as a share of the peak. In `capacity`, `plan` and `rollout`, records and archives grow at that rate. " +
        "It does not change a run.") { DefaultNote = "what the stages and the trace show" };

    public static readonly GroupShape Group = new("the workload group", TransactionSize, Arrival, Retry, Client, SubmitTo, Imbalance,
        Accounts, Records, MixKeys.Mix, Queries, Operations, Stages, MeanShare);
}
