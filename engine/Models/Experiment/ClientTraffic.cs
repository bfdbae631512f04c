namespace Aurigraph.Experiment;

/// <summary>What the clients of a public protocol ask of a node, its NIC and the gateway. The simulation, the ceilings and the rollout all
/// read it. Amounts are for one submission: the transactions that are due at one node together. Their number may be a mean.
/// <para>Clients keep their connections. Those that poll ask once for each status, which is the least that they can.</para></summary>
public sealed class ClientTraffic
{
    /// <summary>The largest body or gRPC message that a node reads, in bytes.</summary>
    public const int MessageBytesMax = 64_000;

    /// <summary>The name of each gateway in <c>deployment.infrastructure</c>.</summary>
    public const string GatewayName = "haproxy";

    /// <summary>Room for the fields of a message beside its transactions.</summary>
    public const int FieldBytes = 16;

    private const int SinglesWaitingMax = 10_000;

    private readonly ExperimentDefinition _experiment;
    private readonly Shape _shape;
    private readonly long _size;

    private ClientTraffic(ExperimentDefinition experiment)
    {
        (_experiment, _size) = (experiment, SizeIn(experiment));

        // Guesses of the bytes: headers and replies as the node and its driver write them, and 66 for each packet.
        _shape = experiment.Workload.Protocol switch
        {
            ClientProtocol.Http => new(NodeCost.HttpPerTransaction, NodeCost.HttpPerByte, NodeCost.AllocationPerHttp,
                NodeCost.DriverPerHttp, BytesIn: 400, BytesOut: 1_150),
            ClientProtocol.Grpc => new(NodeCost.GrpcPerTransaction, NodeCost.GrpcPerByte, NodeCost.AllocationPerGrpc,
                NodeCost.DriverPerGrpc, BytesIn: 600, BytesOut: 500),
            _ => new(NodeCost.GrpcPerBatch, NodeCost.GrpcPerByte, NodeCost.AllocationPerMessage,
                NodeCost.DriverPerGrpcBatch, BytesIn: 90, BytesOut: 100),
        };
    }

    /// <summary>Whether transactions come one by one. The thread of a request then checks its signature, too.</summary>
    public bool Polls => _experiment.Workload.Protocol.Polls();

    /// <summary>The cores that all gateways can use together. Clients are spread evenly, so each gateway counts like the smallest. Null if
    /// the scenario leaves all their cores to the rollout, which gives them enough.</summary>
    public double? GatewayCores
    {
        get
        {
            IReadOnlyList<string> hosts = _experiment.Deployment.GatewayHosts;
            return hosts.Count * hosts.Min(GatewayCoresOn);
        }
    }

    /// <summary>Null for the load driver's own protocol, and for a cost table without the costs of this project's node.</summary>
    public static ClientTraffic? Of(ExperimentDefinition experiment) =>
        experiment.Workload.Protocol != ClientProtocol.Driver && experiment.Costs.Node.IsStated ? new ClientTraffic(experiment) : null;

    /// <summary>How many transactions of a size in bytes fit into a message, with their due times; 0 if not even one does.</summary>
    public static int Fitting(ClientProtocol protocol, long size) =>
        (int)((MessageBytesMax - FieldBytes) / (Encoded(protocol, size) + sizeof(long)));

    /// <summary>How many transactions the clients of one node hold while it does not take them; at least 1. Further ones count as
    /// rejected.</summary>
    public static int WaitingMax(ExperimentDefinition experiment) => (int)Math.Clamp(
        experiment.Network.PeerBuffer.Bytes / SizeIn(experiment), 1,
        experiment.Workload.Protocol.Polls() ? SinglesWaitingMax : int.MaxValue);

    /// <summary>CPU time of the threads that serve the requests, in nanoseconds, without signatures and wake-ups.</summary>
    /// <param name="transactions">The size of the submission.</param>
    /// <param name="price">Returns the price of an amount of a cost.</param>
    public double ServingNs(double transactions, Func<NodeCost, double, double> price) =>
        price(_shape.PerMessage, Messages(transactions)) + price(_shape.PerByte, transactions * _size) + TlsNs(transactions, price);

    /// <summary>The same for the load driver. A byte costs it as much as the node.</summary>
    public double DrivingNs(double transactions, Func<NodeCost, double, double> price) =>
        price(_shape.Driver, Messages(transactions)) + price(_shape.PerByte, transactions * _size) + TlsNs(transactions, price);

    /// <summary>The bytes that the node allocates for the requests, beside those of the transactions.</summary>
    public double Allocated(double transactions, Func<NodeCost, double, double> price) => price(_shape.Allocation, Messages(transactions));

    /// <summary>The cores that the scenario gives the gateway of a host; null if it states none.</summary>
    public double? GatewayCoresOn(string host) =>
        _experiment.Deployment.Gateways.Where(gateway => gateway.Host == host).Sum(gateway => gateway.Cores) is > 0 and var cores
            ? cores : null;

    /// <summary>CPU time of the gateway, in nanoseconds.</summary>
    public double GatewayNs(double transactions) => (Requests(transactions) * _experiment.Costs.Node.Of(NodeCost.GatewayPerRequest))
        + ((BytesIn(transactions) + BytesOut(transactions)) * _experiment.Costs.Node.Of(NodeCost.GatewayPerByte));

    /// <summary>The cores that all gateways together keep busy at a rate of the whole network, in transactions per second.</summary>
    public double GatewayLoad(double tps)
    {
        Workload workload = _experiment.Workload;
        int nodes = workload.ToLeader ? 1 : _experiment.Deployment.Nodes(workload.SubmitTo).Count();
        double size = Math.Max(1, tps / Math.Max(1, nodes) * Granularity.SubmissionPause.Seconds);
        return (tps / size * GatewayNs(size) / 1e9) + (nodes * (QueryTraffic.Of(_experiment)?.GatewayLoad(tps / Math.Max(1, nodes)) ?? 0));
    }

    /// <summary>Bytes from the clients to the node.</summary>
    public double BytesIn(double transactions) =>
        (Messages(transactions) * _shape.BytesIn) + (transactions * Encoded(_experiment.Workload.Protocol, _size));

    /// <summary>Bytes from the node to the clients.</summary>
    public double BytesOut(double transactions) => Messages(transactions) * _shape.BytesOut;

    /// <summary>Whether the clients reach a container through its NIC.</summary>
    public bool PassesNicOf(Container container) => container.Host is null || container.Host != _experiment.Workload.ClientHost;

    private static long SizeIn(ExperimentDefinition experiment) =>
        experiment.TransactionBytes;

    /// <summary>JSON carries a transaction in Base64.</summary>
    private static long Encoded(ClientProtocol protocol, long size) => protocol == ClientProtocol.Http ? (size + 2) / 3 * 4 : size;

    private double Messages(double transactions) =>
        Polls ? transactions : Math.Max(1, transactions / Math.Max(1, Fitting(ClientProtocol.GrpcBatch, _size)));

    private double Requests(double transactions) => Messages(transactions) * (Polls ? 2 : 1);

    private double TlsNs(double transactions, Func<NodeCost, double, double> price) => _experiment.Workload.UsesTls
        ? price(NodeCost.TlsPerRequest, Requests(transactions)) + price(NodeCost.TlsPerByte, BytesIn(transactions) + BytesOut(transactions))
        : 0;

    /// <summary>The costs and the bytes of a message that submits, together with the question for its status and both replies.</summary>
    private sealed record Shape(NodeCost PerMessage, NodeCost PerByte, NodeCost Allocation, NodeCost Driver, int BytesIn, int BytesOut);
}
