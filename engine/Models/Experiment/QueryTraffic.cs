using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>What queries of balances ask of a node, its NIC, the gateway and the load driver. The simulation and the ceilings both read
/// it. Amounts are for one group: the queries that are due at one node together. Their number may be a mean.
/// <para>Clients that submit transactions one by one also send a request for each query. Other clients ask for a whole group in one
/// request.</para></summary>
public sealed class QueryTraffic
{
    /// <summary>The most accounts in one request.</summary>
    public const int AccountsMax = 1_000;

    /// <summary>The most requests that wait for the ledger of a node. The node refuses further ones.</summary>
    public const int WaitingMax = 1_000;

    /// <summary>A transaction that is sent alone takes two requests. Guess: a query allocates half as much as both.</summary>
    private const double AllocatedShare = 0.5;

    /// <summary>What a request for accounts costs the load driver, relative to those two. Estimated from a live run for each
    /// protocol.</summary>
    private const double DrivingShare = 0.9;

    /// <summary>Estimated from the objects of a request and its answer.</summary>
    private const int AllocatedPerAccount = 100;

    private readonly ExperimentDefinition _experiment;
    private readonly ClientProtocol _protocol;
    private readonly (int In, int Out, int OutPerAccount) _bytes;

    private QueryTraffic(ExperimentDefinition experiment)
    {
        (_experiment, _protocol) = (experiment, experiment.Workload.Protocol);
        // Guesses, as in ClientTraffic: the headers of a request and of its reply, with 66 bytes for each packet.
        _bytes = _protocol switch
        {
            ClientProtocol.Driver => (80, 90, sizeof(long)),
            ClientProtocol.Http => (150, 300, 80),
            _ => (250, 200, 20),
        };
    }

    /// <summary>Whether threads of the web server take the requests. Otherwise the event loop takes them.</summary>
    public bool IsPublic => _protocol != ClientProtocol.Driver;

    /// <summary>Returns null if the load has no queries.</summary>
    public static QueryTraffic? Of(ExperimentDefinition experiment) =>
        experiment.Workload.QueriesPerTransaction > 0 ? new QueryTraffic(experiment) : null;

    /// <summary>The groups per second and their mean size, at a node that is offered some transactions per second. Clients pause after each
    /// group.</summary>
    public (double PerSecond, double Size) GroupsAt(double tps)
    {
        (double rate, double pause) = (tps * _experiment.Workload.QueriesPerTransaction, Granularity.SubmissionPause.Seconds);
        double size = _experiment.Workload.Arrival == ArrivalProcess.Poisson
            ? (rate * pause) + DeterministicMath.Exp(-rate * pause) : Math.Max(1, rate * pause);
        return (rate / size, size);
    }

    /// <summary>CPU time outside the event loop and the state store, in nanoseconds. With the cost table of another system, a query costs
    /// as much as the request of a transaction.</summary>
    /// <param name="queries">The size of the group.</param>
    /// <param name="store">The node's store. If accounts are on disk, each single query wakes one of its threads.</param>
    /// <param name="price">Returns the price of an amount of a cost.</param>
    public double ServingNs(double queries, StoreModel store, Func<NodeCost, double, double> price)
    {
        double requests = _protocol switch
        {
            _ when !_experiment.Costs.Node.IsStated => queries * _experiment.Costs.RequestPerTransactionNs,
            ClientProtocol.Driver => 0,
            ClientProtocol.Http => price(NodeCost.HttpPerQuery, queries),
            _ => price(NodeCost.GrpcPerQuery, Requests(queries)) + price(NodeCost.GrpcPerAccount, queries),
        };
        double handOvers = _protocol.Polls() && store.OfAccounts().ReadsPerTransaction > 0 ? queries : 0;
        return requests + TlsNs(queries, price) + price(NodeCost.HandOver, handOvers);
    }

    /// <summary>CPU time of the event loop, in nanoseconds. The ledger begins no batch meanwhile.</summary>
    public double LoopNs(double queries, Func<NodeCost, double, double> price) =>
        price(IsPublic ? NodeCost.QueryPerRequest : NodeCost.QueryPerFrame, Requests(queries)) + price(NodeCost.QueryPerAccount, queries);

    /// <summary>CPU time of the load driver, in nanoseconds.</summary>
    public double DrivingNs(double queries, Func<NodeCost, double, double> price)
    {
        double requests = IsPublic
            ? price(_protocol.IsGrpc() ? NodeCost.DriverPerGrpc : NodeCost.DriverPerHttp, DrivingShare * Requests(queries))
            : price(NodeCost.DriverPerBatch, Requests(queries));
        return price(NodeCost.DriverPerSubmission, 1) + requests + price(NodeCost.DriverPerQuery, queries) + TlsNs(queries, price);
    }

    /// <summary>The bytes that the node allocates.</summary>
    public double Allocated(double queries, Func<NodeCost, double, double> price) => (queries * AllocatedPerAccount) + (IsPublic
        ? price(_protocol.IsGrpc() ? NodeCost.AllocationPerGrpc : NodeCost.AllocationPerHttp, AllocatedShare * Requests(queries))
        : price(NodeCost.AllocationPerMessage, Requests(queries)));

    /// <summary>CPU time of the gateway, in nanoseconds.</summary>
    public double GatewayNs(double queries) => (Requests(queries) * _experiment.Costs.Node.Of(NodeCost.GatewayPerRequest))
        + ((BytesIn(queries) + BytesOut(queries)) * _experiment.Costs.Node.Of(NodeCost.GatewayPerByte));

    /// <summary>The cores of the gateway that the queries of a node keep busy, if it is offered some transactions per second.</summary>
    public double GatewayLoad(double tps)
    {
        (double groups, double size) = GroupsAt(tps);
        return groups * GatewayNs(size) / 1e9;
    }

    /// <summary>Bytes from the clients to the node.</summary>
    public double BytesIn(double queries) => (Requests(queries) * _bytes.In) + (queries * sizeof(long));

    /// <summary>Bytes from the node to the clients.</summary>
    public double BytesOut(double queries) => (Requests(queries) * _bytes.Out) + (queries * _bytes.OutPerAccount);

    /// <summary>Whether the clients reach a container through its NIC.</summary>
    public bool PassesNicOf(Container container) => container.Host is null || container.Host != _experiment.Workload.ClientHost;

    /// <summary>The number of requests for a group.</summary>
    public double Requests(double queries) => _protocol.Polls() ? queries : Math.Max(1, queries / AccountsMax);

    private double TlsNs(double queries, Func<NodeCost, double, double> price) => IsPublic && _experiment.Workload.UsesTls
        ? price(NodeCost.TlsPerRequest, Requests(queries)) + price(NodeCost.TlsPerByte, BytesIn(queries) + BytesOut(queries))
        : 0;
}
