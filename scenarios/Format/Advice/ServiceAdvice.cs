using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of services that no host is charged for.</summary>
internal static class ServiceAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        LiveServices services = experiment.Live.Services;
        Deployment deployment = experiment.Deployment;
        (string Name, object? Settings)[] all = [("postgres", services.Postgres), ("redis", services.Redis), ("jaeger", services.Jaeger)];
        foreach ((string name, object? settings) in all)
        {
            warnings.When(settings is not null && deployment.Hosts.Count > 0
                && !deployment.Infrastructure.Any(r => r.Name == name || r.Name == $"own-{name}"),
                "host.service-not-reserved", $"`live.{name}` is set, but no host is charged for it. If it runs on one of "
                + $"`deployment.hosts`, add `own-{name}` with its host, cores and memory to `deployment.infrastructure`. "
                + $"With the name `{name}`, `rollout` would start a server in place of yours.");
        }
    }
}
