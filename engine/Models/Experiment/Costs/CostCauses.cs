namespace Aurigraph.Experiment;

/// <summary>What clients do that causes a cost.</summary>
[Flags]
public enum CostCauses
{
    /// <summary>The cost does not depend on the clients.</summary>
    None = 0,

    /// <summary>They submit single transactions over HTTP.</summary>
    Http = 1,

    /// <summary>They submit single transactions over gRPC.</summary>
    Grpc = 2,

    /// <summary>They submit batches over gRPC.</summary>
    GrpcBatch = 4,

    /// <summary>They use TLS.</summary>
    Tls = 8,

    /// <summary>They query balances in the load driver's protocol.</summary>
    DriverQueries = 16,

    /// <summary>They query balances over HTTP.</summary>
    HttpQueries = 32,

    /// <summary>They query balances over gRPC.</summary>
    GrpcQueries = 64,

    /// <summary>They submit in any public protocol.</summary>
    AnyPublic = Http | Grpc | GrpcBatch,

    /// <summary>They query balances in any protocol.</summary>
    AnyQueries = DriverQueries | HttpQueries | GrpcQueries,
}
