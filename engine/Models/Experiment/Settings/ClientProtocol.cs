namespace Aurigraph.Experiment;

/// <summary>How clients submit transactions, and learn that they are final.</summary>
public enum ClientProtocol
{
    /// <summary>The private protocol of the load driver.</summary>
    Driver,

    /// <summary>One HTTP request for each transaction, and one for its status.</summary>
    Http,

    /// <summary>One gRPC call for each transaction, and one for its status.</summary>
    Grpc,

    /// <summary>A gRPC stream of batches, on which the node pushes results.</summary>
    GrpcBatch,
}

/// <summary>What the protocols are called, and what they have in common.</summary>
public static class ClientProtocols
{
    /// <summary>Its name in scenarios and results.</summary>
    public static string Name(this ClientProtocol protocol) =>
        protocol == ClientProtocol.GrpcBatch ? "grpc-batch" : protocol.ToString().ToLowerInvariant();

    /// <summary>Whether nodes need a gRPC port for it.</summary>
    public static bool IsGrpc(this ClientProtocol protocol) => protocol is ClientProtocol.Grpc or ClientProtocol.GrpcBatch;

    /// <summary>Whether transactions come one by one, and clients ask for the status of each.</summary>
    public static bool Polls(this ClientProtocol protocol) => protocol is ClientProtocol.Http or ClientProtocol.Grpc;
}
