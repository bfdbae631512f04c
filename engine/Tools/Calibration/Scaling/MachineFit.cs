using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>How much of a machine a live run is estimated to need.</summary>
/// <param name="Slowdown">The slowdown of the run.</param>
/// <param name="Cores">Cores that the run would keep busy.</param>
/// <param name="MachineCores">Cores of the machine.</param>
/// <param name="DiskShare">See <see cref="LiveDemand.DiskShare"/>.</param>
public sealed record MachineFit(double Slowdown, double Cores, int MachineCores, double DiskShare)
{
    /// <summary>A run that fits a machine this many times slower than the reference needs no sample.</summary>
    private const double SlownessMax = 4;

    /// <summary>Guess: work costs this many times more in a scale model, where every message wakes a thread with cold caches.</summary>
    private const double ModelCost = 2;

    /// <summary>The smallest factor that the disk needs.</summary>
    public double DiskFactor => SlowdownRule.For(Slowdown, DiskShare);

    /// <summary>The smallest factor that cores and disk need.</summary>
    public double Factor => Math.Max(SlowdownRule.For(Slowdown, ModelCost * Cores / MachineCores), DiskFactor);

    /// <summary>The warning that the run will overload the machine; null if it will not.</summary>
    public Warning? Overload => Cores <= MachineCores && DiskShare <= 1 ? null : new Warning("live.overload",
        "This run will overload this machine, so its figures say little about the design: "
        + (Cores > MachineCores
            ? $"it needs an estimated {NumberFormat.Short(Cores)} cores, and there {(MachineCores == 1 ? "is" : "are")} {MachineCores}. "
            : "the disk syncs too slowly for its time-outs. ")
        + FormattableString.Invariant($"Run a scale model with --slowdown {Factor}, or let --slowdown auto measure the factor."));

    /// <summary>Samples this machine for about half a second.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="folder">The folder that the nodes will write to. It need not exist yet.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static MachineFit Of(ExperimentDefinition experiment, string folder)
    {
        var demand = new LiveDemand(experiment);
        string existing = Path.GetFullPath(folder);
        while (!Directory.Exists(existing) && Path.GetDirectoryName(existing) is { } above)
            existing = above;
        var machine = MachineSample.Take(existing, demand.Writers);
        return new MachineFit(experiment.Live.Slowdown, demand.Cores(machine), Environment.ProcessorCount, demand.DiskShare(machine));
    }

    /// <summary>Returns <see cref="Overload"/> for this machine. Measures nothing if the run is small for any machine.</summary>
    /// <inheritdoc cref="Of" path="/param|/exception"/>
    public static Warning? Check(ExperimentDefinition experiment, string folder) =>
        new LiveDemand(experiment).Cores(LiveDemand.Reference) * SlownessMax <= Environment.ProcessorCount
            ? null : Of(experiment, folder).Overload;
}
