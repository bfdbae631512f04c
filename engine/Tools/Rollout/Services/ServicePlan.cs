using Aurigraph.Experiment;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Services;

/// <summary>The servers that the nodes of a rollout use: those that it starts, and the user's own.</summary>
internal sealed class ServicePlan
{
    private const string DefaultName = "aurigraph";
    private const int NameLengthMax = 63;

    private static readonly string[] ReservedNames = ["public", "none", "template0", "template1", ServiceScripts.Superuser];

    private readonly ExperimentDefinition _experiment;

    /// <summary>Plans the servers of an experiment.</summary>
    /// <exception cref="RolloutException">The database or its user cannot be created under the name that the scenario gives.</exception>
    public ServicePlan(ExperimentDefinition experiment)
    {
        _experiment = experiment;
        LiveServices stated = experiment.Live.Services;
        Started = StartedService.Of(experiment.Deployment);
        (Database, User) = (stated.Postgres?.Database ?? DefaultName, stated.Postgres?.User ?? DefaultName);
        Exporter = experiment.Deployment.Containers.FirstOrDefault(
            c => stated.Postgres is { Node.IsNone: false } named ? c.Nodes.Contains(named.Node) : DiskFootprint.Archives(c));
        if (Find(StartedService.Postgres) is not null)
        {
            RequireName("database", Database);
            RequireName("user", User);
        }
        (StartedService Kind, ServerSettings? Stated)[] kinds =
            [(StartedService.Postgres, stated.Postgres), (StartedService.Redis, stated.Redis)];
        Passwords = [.. kinds.SelectMany(k => Password(k.Kind, k.Stated?.PasswordFile))];
        Authorities = [.. kinds.SelectMany(k => Authority(k.Kind, k.Stated))];
    }

    /// <summary>The servers that the rollout starts.</summary>
    public IReadOnlyList<StartedService> Started { get; }

    /// <summary>The passwords of all servers that have one.</summary>
    public IReadOnlyList<PasswordFile> Passwords { get; }

    /// <summary>The container of the node that exports; null if no node can.</summary>
    public Container? Exporter { get; }

    /// <summary>Name of the database.</summary>
    public string Database { get; }

    /// <summary>Name of the user who owns it.</summary>
    public string User { get; }

    /// <summary>The authorities of all servers that nodes verify, unless they use the system's authorities.</summary>
    public IReadOnlyList<AuthorityFile> Authorities { get; }

    /// <summary>The credentials of all nodes and servers.</summary>
    public IReadOnlyList<CredentialFile> Credentials =>
        [.. CredentialFile.OfNodes(_experiment.Live), .. Passwords, .. Authorities, .. Started.SelectMany(CertificateOf)];

    /// <summary>The credentials that the nodes of a container need.</summary>
    public IReadOnlyList<CredentialFile> CredentialsOf(Container container) =>
    [
        .. CredentialFile.OfNodes(_experiment.Live), .. Passwords.Where(p => p.Containers.Contains(container.Id)),
        .. Authorities.Where(a => a.Containers.Contains(container.Id)),
    ];

    /// <summary>The credentials that a server of the rollout needs.</summary>
    public IReadOnlyList<CredentialFile> CredentialsOf(StartedService service) =>
        [.. Passwords.Where(p => p.Service == service.Name), .. CertificateOf(service)];

    /// <summary>The certificate and the key of a server of the rollout; empty if it speaks no TLS.</summary>
    public IReadOnlyList<CredentialFile> CertificateOf(StartedService service)
    {
        string certificate = $"{service.Name}.pem", key = certificate + RolloutCredentials.KeyEnding;
        return AuthorityOf(service) is null ? [] : [new(certificate, certificate, Key: ""), new(key, key, Key: "")];
    }

    /// <summary>The password of a server; null if it has none.</summary>
    public PasswordFile? PasswordOf(StartedService service) => Passwords.FirstOrDefault(p => p.Service == service.Name);

    /// <summary>What the scenario of the rollout says under <c>live</c>.</summary>
    /// <param name="hostOf">The name or address by which nodes reach a server that the rollout starts.</param>
    public LiveServices Settings(Func<StartedService, string> hostOf)
    {
        LiveServices stated = _experiment.Live.Services;
        NodeAddress? At(StartedService kind) => Find(kind) is { } started ? new NodeAddress(hostOf(started), started.Port) : null;
        return stated with
        {
            Postgres = Exporter is not null && (At(StartedService.Postgres) ?? stated.Postgres?.Address) is { } postgres
                ? Secured(StartedService.Postgres, stated.Postgres,
                    new PostgresSettings(postgres, Database, User, PasswordFile: null, stated.Postgres?.Node ?? NodeId.None))
                : null,
            Redis = (At(StartedService.Redis) ?? stated.Redis?.Address) is { } redis
                ? Secured(StartedService.Redis, stated.Redis, new RedisSettings(redis, PasswordFile: null)) : null,
            Jaeger = At(StartedService.Jaeger) ?? stated.Jaeger,
        };
    }

    private StartedService? Find(StartedService kind) => Started.FirstOrDefault(s => s.Name == kind.Name);

    private AuthorityFile? AuthorityOf(StartedService kind) => Authorities.FirstOrDefault(a => a.Service == kind.Name);

    private T Secured<T>(StartedService kind, ServerSettings? stated, T server)
        where T : ServerSettings => server with
    {
        PasswordFile = PasswordOf(kind)?.Path,
        Tls = AuthorityOf(kind) is null ? stated?.Tls : true,
        AuthorityFile = AuthorityOf(kind)?.Path,
    };

    private List<string> UsersOf(StartedService kind) => [.. _experiment.Deployment.Containers
        .Where(c => kind.IsPostgres ? c.Id == Exporter?.Id : c.Role == _experiment.Workload.SubmitTo).Select(c => c.Id)];

    private PasswordFile[] Password(StartedService kind, string? stated) =>
        Find(kind) is not null ? [new(kind.Name, Source: null, UsersOf(kind))]
        : stated is not null ? [new(kind.Name, stated, UsersOf(kind))] : [];

    private AuthorityFile[] Authority(StartedService kind, ServerSettings? stated)
    {
        if (Find(kind) is not null)
            return stated?.Tls ?? _experiment.Live.Access == ClientAccess.Closed ? [new(kind.Name, Source: null, UsersOf(kind))] : [];
        return stated is { Tls: true, AuthorityFile: { } own } ? [new(kind.Name, own, UsersOf(kind))] : [];
    }

    /// <summary>These names go into a script and into SQL, so only those pass that need no escapes.</summary>
    private static void RequireName(string key, string name)
    {
        if (name.Length > NameLengthMax || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-')
            || name.StartsWith("pg_", StringComparison.Ordinal) || ReservedNames.Contains(name, StringComparer.Ordinal))
            throw new RolloutException(
                $"live.postgres.{key}: the rollout cannot create a {key} of this name. Use at most {NameLengthMax} letters, digits, " +
                $"`_` and `-`, without `pg_` at the start, and none of {string.Join(", ", ReservedNames)}.");
    }
}
