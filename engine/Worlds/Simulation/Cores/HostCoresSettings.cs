using Aurigraph.Experiment;

namespace Aurigraph.Simulation.Cores;

/// <summary>Settings of <see cref="HostCores"/>.</summary>
public sealed record HostCoresSettings
{
    /// <summary>Hardware threads of the host; at least 1.</summary>
    public required int Cores { get; init; }

    /// <summary>The speed of a thread while its sibling is busy, relative to a core of its own; in (0, 1], 1 without siblings.</summary>
    public double SmtYield { get; init; } = 1;

    /// <summary>Cores that infrastructure uses; not negative and below <see cref="Cores"/>.</summary>
    public double Reserved { get; init; }

    /// <summary>Hardware threads that containers can use: those not reserved, rounded up.</summary>
    public int Threads => (int)Math.Ceiling(Cores - Reserved);

    /// <summary>The share of each of these threads that containers get; below 1 when part of a core is reserved.</summary>
    public double ThreadShare => (Cores - Reserved) / Threads;

    /// <summary>Settings for a host of an experiment.</summary>
    /// <param name="host">Cores and yield.</param>
    /// <param name="deployment">Reservations of infrastructure.</param>
    public static HostCoresSettings Of(Host host, Deployment deployment) => new()
    {
        Cores = host.Cores,
        SmtYield = host.SmtYield,
        Reserved = deployment.Infrastructure.Where(r => r.Host == host.Id).Sum(r => r.Cores),
    };

    /// <summary>The speed of work while a number of threads run work of containers.</summary>
    /// <param name="running">Busy threads; 0 counts as 1.</param>
    internal double SpeedWith(int running) => HyperThreading.Speed(Cores, SmtYield, Math.Max(1, running) + Reserved) * ThreadShare;

    /// <summary>Throws if a value is out of range.</summary>
    /// <exception cref="ArgumentException">The message names the value and its range.</exception>
    internal void Validate()
    {
        Require(Cores >= 1, $"a host needs at least 1 core, not {Cores}");
        Require(SmtYield is > 0 and <= 1, $"the yield of a thread beside its busy sibling must be in (0, 1], not {SmtYield}");
        Require(Reserved >= 0 && Reserved < Cores, $"infrastructure can reserve from 0 to less than {Cores} cores, not {Reserved}");
    }

    private static void Require(bool holds, string what)
    {
        if (!holds)
            throw new ArgumentException($"Host cores: {what}.");
    }
}
