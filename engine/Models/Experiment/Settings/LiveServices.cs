using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The programs beside the nodes that live nodes use, and their gRPC ports. All are off by default, and consensus needs
/// none.</summary>
public sealed record LiveServices
{
    /// <summary>The settings of a scenario that has none.</summary>
    public static LiveServices None { get; } = new();

    /// <summary>Where a slim node exports the ledger to; null for no export.</summary>
    public PostgresSettings? Postgres { get; init; }

    /// <summary>Where admitting nodes share the status of transactions; null if each knows only its own.</summary>
    public RedisSettings? Redis { get; init; }

    /// <summary>The OTLP/HTTP port of the Jaeger that receives the nodes' spans; null for none.</summary>
    public NodeAddress? Jaeger { get; init; }

    /// <summary>The gRPC port of the first node that admits transactions. The others follow, one port each. Null without gRPC.</summary>
    public int? GrpcPort { get; init; }

    /// <summary>These settings in a network with some access. A closed one verifies its servers beyond loopback, unless a key says
    /// otherwise.</summary>
    public LiveServices Under(ClientAccess? access)
    {
        return access == ClientAccess.Closed ? this with { Postgres = Verified(Postgres), Redis = Verified(Redis) } : this;

        static T? Verified<T>(T? server)
            where T : ServerSettings =>
            server is { Tls: null } && !NodeAddress.IsLoopback(server.Address.Host) ? server with { Tls = true } : server;
    }
}

/// <summary>A server that nodes log in to.</summary>
/// <param name="Address">Its host and port.</param>
/// <param name="PasswordFile">File with the password; null for none.</param>
public abstract record ServerSettings(NodeAddress Address, string? PasswordFile)
{
    /// <summary>Whether nodes demand TLS, and verify the server's certificate and name; null if no key says, which counts as no.</summary>
    public bool? Tls { get; init; }

    /// <summary>File with the authority that signed the server's certificate; null for the authorities of the system.</summary>
    public string? AuthorityFile { get; init; }
}

/// <summary>A PostgreSQL database for the export.</summary>
/// <param name="Address">Host and port of the server.</param>
/// <param name="Database">Name of the database, which must exist.</param>
/// <param name="User">Name of the user.</param>
/// <param name="PasswordFile">File with the user's password; null for none.</param>
/// <param name="Node">The slim node that exports; none for the first one that receives bodies.</param>
public sealed record PostgresSettings(NodeAddress Address, string Database, string User, string? PasswordFile, NodeId Node)
    : ServerSettings(Address, PasswordFile)
{
    /// <summary>The node that exports in a deployment; none if it has no slim node that receives bodies.</summary>
    public NodeId ExporterIn(Deployment deployment) => Node.IsNone ? Archivists(deployment).FirstOrDefault(NodeId.None) : Node;

    /// <summary>The nodes that can export: the slim nodes that receive bodies, in order.</summary>
    public static IEnumerable<NodeId> Archivists(Deployment deployment) =>
        deployment.Containers.Where(c => c is { Role: NodeRole.Slim, Follow: StreamContent.Full }).SelectMany(c => c.Nodes);
}

/// <summary>A Redis server.</summary>
/// <param name="Address">Its host and port.</param>
/// <param name="PasswordFile">File with its password; null for none.</param>
public sealed record RedisSettings(NodeAddress Address, string? PasswordFile) : ServerSettings(Address, PasswordFile);
