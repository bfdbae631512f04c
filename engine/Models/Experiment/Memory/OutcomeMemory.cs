using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The memory in which an admitting node keeps the outcomes of all transfers of the network, so that a client that sends one
/// again learns what became of it. Only ordered nonces need it: otherwise the ledger itself recognises only the last few thousand
/// transfers. Pure.</summary>
public static class OutcomeMemory
{
    /// <summary>How long outcomes are kept at the planned rate, in seconds: time for a client to reach another node.</summary>
    public const int Seconds = 10;

    /// <summary>Bytes that an outcome takes from the beginning.</summary>
    public const int StoredBytes = 24;

    /// <summary>Bytes of an outcome with its part of the index, which a node builds once it sees a duplicate.</summary>
    public const int IndexedBytes = 30;

    /// <summary>Outcomes take at most one part in this many of the heap that a process has left for load.</summary>
    private const int SpareParts = 2;

    /// <summary>Where the planned rate is low, a node keeps up to <see cref="Ample"/> outcomes in one part in this many.</summary>
    private const int AmpleParts = 10;

    private const int Ample = 1_100_000;
    private const int CountMax = 1_000_000_000;

    /// <summary>Arrivals are random, and batches come in bursts.</summary>
    private const double Margin = 1.1;

    /// <summary>The spare heap in bytes with which a node keeps outcomes for <see cref="Seconds"/>; 0 if its role keeps none.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="role">The role of the node.</param>
    /// <param name="tps">The rate of the network, transactions per second.</param>
    public static double SpareNeeded(ExperimentDefinition experiment, NodeRole role, double tps) =>
        IsKeptBy(experiment, role) ? SpareParts * IndexedBytes * Wanted(experiment, tps) : 0;

    /// <summary>Says for how long a node keeps outcomes, as a clause; null unless that is less than <see cref="Seconds"/>.</summary>
    public static string? Shortfall(ExperimentDefinition experiment, ProcessBudget budget)
    {
        double seconds = budget.KeptOutcomes / (PlannedRate(experiment) * experiment.Live.Slowdown);
        return budget.KeptOutcomes == 0 || seconds >= Seconds ? null : string.Create(CultureInfo.InvariantCulture,
            $"a node keeps the outcomes of transfers for {Math.Floor(seconds * 100) / 100:0.##} s instead of {Seconds} s");
    }

    /// <summary>Whether the nodes of a role set memory aside for outcomes. Slim nodes execute nothing.</summary>
    public static bool IsKeptBy(ExperimentDefinition experiment, NodeRole role) =>
        experiment.Storage.Nonces == NonceRule.Ordered && role == experiment.Workload.SubmitTo && role != NodeRole.Slim;

    /// <summary>How many outcomes a node keeps with some bytes of spare heap; at least 1.</summary>
    internal static int CountWithin(ExperimentDefinition experiment, double spare)
    {
        double fitting = spare / IndexedBytes;
        double planned = Math.Min(Wanted(experiment, PlannedRate(experiment)), fitting / SpareParts);
        return (int)Math.Clamp(Math.Max(planned, Math.Min(Ample, fitting / AmpleParts)), 1, CountMax);
    }

    private static double PlannedRate(ExperimentDefinition experiment) =>
        experiment.Workload.PeakRate * (experiment.Workload.Burst?.Factor ?? 1);

    /// <summary>A scale model keeps as many as the network that it stands for.</summary>
    private static double Wanted(ExperimentDefinition experiment, double tps) => Margin * Seconds * tps * experiment.Live.Slowdown;
}
