using Aurigraph.Experiment;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Services;

/// <summary>A server that the nodes use, and that a rollout starts if the scenario has a reservation of its name.</summary>
/// <param name="Name">Name of the reservation, of the key in <c>live</c> and of the service in Compose.</param>
/// <param name="Title">Its name in a sentence.</param>
/// <param name="Image">Its image for Compose.</param>
/// <param name="Port">The port that nodes connect to.</param>
/// <param name="LeastMemory">A guess at the smallest limit under which it works.</param>
internal sealed record StartedService(string Name, string Title, string Image, int Port, ByteCount LeastMemory)
{
    private static readonly ByteCount DefaultMemory = new(1_000_000_000);

    /// <summary>PostgreSQL, without a reservation.</summary>
    public static StartedService Postgres { get; } = new("postgres", "PostgreSQL", "postgres:17", GatewayPorts.Postgres, new(128_000_000));

    /// <summary>Redis, without a reservation.</summary>
    public static StartedService Redis { get; } = new("redis", "Redis", "redis:8.2", GatewayPorts.Redis, new(32_000_000));

    /// <summary>Jaeger, without a reservation.</summary>
    public static StartedService Jaeger { get; } =
        new("jaeger", "Jaeger", "jaegertracing/jaeger:2.15.0", GatewayPorts.JaegerSpans, new(128_000_000));

    /// <summary>ID of its host.</summary>
    public string Host { get; private init; } = "";

    /// <summary>Its CPU quota, cores.</summary>
    public double Cores { get; private init; } = 1;

    /// <summary>Its memory limit.</summary>
    public ByteCount Memory { get; private init; } = DefaultMemory;

    /// <summary>Whether this is Jaeger, which has neither a script nor a password.</summary>
    public bool IsJaeger => Name == Jaeger.Name;

    /// <summary>Whether this is PostgreSQL, the only one that keeps data.</summary>
    public bool IsPostgres => Name == Postgres.Name;

    /// <summary>Path of the script that runs it or of its settings, within the rollout and within the folder of its host.</summary>
    public string FilePath => IsJaeger ? $"{Name}.yaml" : $"{Name}.sh";

    /// <summary>The services of a deployment, each as the first reservation of its name says. A reservation that leaves out cores or
    /// memory gets a default for it.</summary>
    public static IReadOnlyList<StartedService> Of(Deployment deployment) =>
    [
        .. ((StartedService[])[Postgres, Redis, Jaeger]).SelectMany(service => deployment.Infrastructure
            .Where(r => r.Name == service.Name).Take(1).Select(r => service with
            {
                Host = r.Host,
                Cores = r.Cores > 0 ? r.Cores : service.Cores,
                Memory = r.Memory.Bytes > 0 ? r.Memory : service.Memory,
            })),
    ];
}
