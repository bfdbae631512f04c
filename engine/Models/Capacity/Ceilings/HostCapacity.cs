using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Cores and memory that a host provides to its containers.</summary>
internal static class HostCapacity
{
    /// <inheritdoc cref="Deployment.UsableCores"/>
    public static double Cores(Deployment deployment, int host) => deployment.UsableCores(deployment.Hosts[host]);

    /// <summary>Bytes missing when the host holds the fixed memory of its containers and the reservations of infrastructure; 0 when they
    /// fit.</summary>
    public static long MissingMemory(Deployment deployment, int host)
    {
        Host of = deployment.Hosts[host];
        long promised = deployment.Containers.Where(c => c.Host == of.Id).Sum(c => c.FixedMemory.Bytes)
            + deployment.Infrastructure.Where(i => i.Host == of.Id).Sum(i => i.Memory.Bytes);
        return Math.Max(0, promised - of.Memory.Bytes);
    }
}
