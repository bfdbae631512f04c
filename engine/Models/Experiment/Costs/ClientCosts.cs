namespace Aurigraph.Experiment;

/// <summary>Says which costs only the clients of some protocols cause.</summary>
public static class ClientCosts
{
    private static readonly NodeCost[] OfAll =
        [NodeCost.RequestWakeUp, NodeCost.ColdRequest, NodeCost.DriverWakeUp, NodeCost.GatewayPerRequest, NodeCost.GatewayPerByte];
    private static readonly NodeCost[] OfSingles = [NodeCost.UncompiledPerRequest, NodeCost.StatusPerTransaction, NodeCost.MemoryPerStatus];
    private static readonly NodeCost[] OfTls = [NodeCost.TlsPerRequest, NodeCost.TlsPerByte];

    /// <summary>The costs of any public protocol, and of queries.</summary>
    public static IReadOnlyList<NodeCost> All { get; } =
        [.. Enum.GetValues<ClientProtocol>().SelectMany(protocol => Of(protocol, usesTls: true).Concat(OfQueries(protocol))).Distinct()];

    /// <summary>The further costs of queries in a protocol.</summary>
    public static IReadOnlyList<NodeCost> OfQueries(ClientProtocol protocol)
    {
        NodeCost[] own = protocol switch
        {
            ClientProtocol.Driver => [NodeCost.QueryPerFrame],
            ClientProtocol.Http => [NodeCost.QueryPerRequest, NodeCost.HttpPerQuery],
            _ => [NodeCost.QueryPerRequest, NodeCost.GrpcPerQuery, NodeCost.GrpcPerAccount, NodeCost.AllocationPerGrpc,
                NodeCost.DriverPerGrpc],
        };
        return [NodeCost.QueryPerAccount, .. own, NodeCost.DriverPerQuery];
    }

    /// <summary>The costs of one protocol; none for that of the load driver.</summary>
    public static IReadOnlyList<NodeCost> Of(ClientProtocol protocol, bool usesTls)
    {
        NodeCost[] own = protocol switch
        {
            ClientProtocol.Http =>
                [NodeCost.HttpPerTransaction, NodeCost.HttpPerByte, NodeCost.AllocationPerHttp, NodeCost.DriverPerHttp, .. OfSingles],
            ClientProtocol.Grpc =>
                [NodeCost.GrpcPerTransaction, NodeCost.GrpcPerByte, NodeCost.AllocationPerGrpc, NodeCost.DriverPerGrpc, .. OfSingles],
            ClientProtocol.GrpcBatch => [NodeCost.GrpcPerBatch, NodeCost.GrpcPerByte, NodeCost.DriverPerGrpcBatch],
            _ => [],
        };
        return own.Length == 0 ? [] : [.. own, .. OfAll, .. usesTls ? OfTls : []];
    }
}
