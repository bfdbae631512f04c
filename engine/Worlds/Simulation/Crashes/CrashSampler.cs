using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Chooses the file calls of a run before which a <see cref="CrashTrial"/> takes place.</summary>
/// <remarks>Calls are alike if they do the same thing in the same store, after the same call. The more often a kind of call has come, the
/// less likely it is to be chosen, so the steps of a start or of a new segment get more trials than the plain append. The events of the
/// run earn the credit that trials spend. Both are counted, and not timed, so the choice is the same on every machine.</remarks>
/// <param name="world">Has the plain model, and takes violations.</param>
/// <param name="draws">A source of randomness that nothing else uses.</param>
internal sealed class CrashSampler(FullDetail world, SeededGenerator draws)
{
    // In the unit of MemoryDisk.Work. They keep the trials at about a quarter of the CPU time of a run.
    private const long FirstCredit = 1_000_000;
    private const long CreditPerEvent = 1_400;
    private const long WorkPerStart = 100_000;
    private const long WorkPerAccount = 30;

    /// <summary>With this credit, the first call of a kind would be chosen for certain.</summary>
    private const double FullCredit = 100_000_000;

    private const double DamageChance = 0.35;

    private readonly Dictionary<Kind, long> _seen = [];
    private readonly Dictionary<NodeId, FileCall> _lastCalls = [];
    private long _spent;

    /// <summary>Whether an experiment gets trials. Without syncs, a crash may lose anything.</summary>
    public static bool IsUsedIn(ExperimentDefinition experiment) =>
        experiment is { SafetyChecks: true, Simulation.Closing: true, Storage.Sync: SyncMode.Batch };

    /// <summary>A node is about to make a file call.</summary>
    public void BeforeCall(StoresOnFiles stores, FileCall call, string path)
    {
        NodeId node = stores.Settings.Node;
        var kind = new Kind(node.Role, stores.IsOpen, StoreOf(path), _lastCalls.GetValueOrDefault(node), call);
        _lastCalls[node] = call;
        long count = ++CollectionsMarshal.GetValueRefOrAddDefault(_seen, kind, out _);
        long credit = FirstCredit + (CreditPerEvent * world.Kernel.EventCount) - _spent;
        if (!stores.IsIntact || draws.NextDouble() * count * FullCredit >= credit)
            return;
        bool damages = stores.IsOpen && stores.Errors.Count == 0 && draws.NextDouble() < DamageChance;
        Try(stores, damages, $"before the call to {call.ToString().ToLowerInvariant()} `{path.Replace('\\', '/')}`");
    }

    /// <summary>Damages a copy of the disk of an idle node, whatever the credit is.</summary>
    public void AtRest(StoresOnFiles stores)
    {
        if (stores.IsIntact)
            Try(stores, damages: true, "while the node was idle");
    }

    private static string StoreOf(string path) =>
        path.Contains("archive", StringComparison.Ordinal) ? SegmentFile.IsSegment(path) ? "archive" : "beside the archive"
        : path.Contains("state", StringComparison.Ordinal) ? "state"
        : path.Contains("log", StringComparison.Ordinal) ? "log"
        : path.Contains("identity", StringComparison.Ordinal) ? "identity" : "other";

    private void Try(StoresOnFiles stores, bool damages, string moment)
    {
        var trial = new CrashTrial(stores, world, draws);
        string? violation;
        try
        {
            violation = damages ? trial.Damage() : trial.Crash();
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            // It must not unwind the store whose file call has been waiting, as if that call had failed.
            violation = $"{DurabilityAudit.Property}: the stores of {stores.Settings.Node} throw {thrown.GetType().Name}: {thrown.Message}";
        }
        _spent += trial.Work + (trial.Starts * (WorkPerStart + (WorkPerAccount * world.Experiment.Workload.Accounts.Count)));
        string taken = damages ? SimulatedRarePaths.CopyDamaged : SimulatedRarePaths.CopyCrashed;
        world.Recorder.On(new RarePathTaken(stores.Settings.Node, taken));
        if (violation is not null)
            world.Note($"{violation.TrimEnd('.')}. This is a copy of its disk from {world.Kernel.Now}, {moment}, after {trial.Steps}");
    }

    private readonly record struct Kind(NodeRole Role, bool IsOpen, string Store, FileCall Before, FileCall Call);
}
