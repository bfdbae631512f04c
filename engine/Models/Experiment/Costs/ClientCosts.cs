namespace Aurigraph.Experiment;

/// <summary>Says which costs only the clients of some protocols cause.</summary>
public static class ClientCosts
{
    /// <summary>The costs of any public protocol, and of queries.</summary>
    public static IReadOnlyList<NodeCost> All { get; } = NodeCostKey.Where(key => key.CausedBy != CostCauses.None);

    /// <summary>The further costs of queries in a protocol.</summary>
    public static IReadOnlyList<NodeCost> OfQueries(ClientProtocol protocol) => CausedBy(protocol switch
    {
        ClientProtocol.Driver => CostCauses.DriverQueries,
        ClientProtocol.Http => CostCauses.HttpQueries,
        _ => CostCauses.GrpcQueries,
    });

    /// <summary>The costs of one protocol; none for the load driver's own.</summary>
    public static IReadOnlyList<NodeCost> Of(ClientProtocol protocol, bool usesTls)
    {
        CostCauses tls = usesTls ? CostCauses.Tls : CostCauses.None;
        return CausedBy(protocol switch
        {
            ClientProtocol.Http => CostCauses.Http | tls,
            ClientProtocol.Grpc => CostCauses.Grpc | tls,
            ClientProtocol.GrpcBatch => CostCauses.GrpcBatch | tls,
            _ => CostCauses.None,
        });
    }

    private static NodeCost[] CausedBy(CostCauses causes) => NodeCostKey.Where(key => (key.CausedBy & causes) != CostCauses.None);
}
