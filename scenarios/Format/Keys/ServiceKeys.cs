using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>live</c> for the programs beside the nodes. None has a fixed default in <c>live</c>, so that a resolved scenario
/// holds them only if they are set.</summary>
internal static class ServiceKeys
{
    public static readonly Key<string> At = new("at", TextShape.Endpoint, "Host and port of the server.") { IsRequired = true };
    public static readonly Key<string> Password = new("password", TextShape.File, "File with the password.") { DefaultNote = "none" };
    public static readonly Key<bool> Tls = new("tls", new SwitchShape(),
        "Whether nodes demand TLS, and verify the certificate and the name of the server.")
    {
        DefaultNote = "none: TLS is used with `authority`, and beyond loopback with `live.access: closed`",
    };
    public static readonly Key<string> Authority = new("authority", TextShape.File,
        "Certificate of the authority that signed the server's certificate (PEM).") { DefaultNote = "none: the system's authorities" };
    public static readonly Key<string> Database = new("database", TextShape.Words,
        "Name of the database. It must exist; the node creates its tables.") { Default = "aurigraph" };
    public static readonly Key<string> User = new("user", TextShape.Words, "Name of the user.") { Default = "aurigraph" };
    public static readonly Key<string> Exporter = new("node", TextShape.Node,
        "The slim node that exports.") { DefaultNote = "none: the first slim node that receives bodies" };

    public static readonly Key<KeyValues> Postgres = new("postgres",
        new GroupShape("a PostgreSQL database", At, Database, User, Password, Exporter, Tls, Authority) { Flow = true },
        "Database to which a slim node exports final batches and transfers.") { DefaultNote = "none: no export" };
    public static readonly Key<KeyValues> Redis = new("redis",
        new GroupShape("a Redis server", At, Password, Tls, Authority) { Flow = true },
        "Server through which admitting nodes share the status of transactions.") { DefaultNote = "none: a node knows only its own" };
    public static readonly Key<KeyValues> Jaeger = new("jaeger", new GroupShape("a Jaeger server", At) { Flow = true },
        "Server that receives the spans of sampled transactions over OTLP/HTTP, usually on port 4318.") { DefaultNote = "none" };
    public static readonly Key<int> GrpcPort = new("grpcPort", Quantities.Integer.Between(1_024, 60_000),
        "gRPC port of the first node that admits transactions. The other such nodes get the following ports.")
    {
        DefaultNote = "none: any free port if the clients use gRPC",
    };

    public static readonly IReadOnlyList<Key> All = [Postgres, Redis, Jaeger, GrpcPort];
}
