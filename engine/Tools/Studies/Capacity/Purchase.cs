using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>More of one kind of hardware for all machines of a design.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Changes">The keys that state it.</param>
/// <param name="Scenario">The design with it.</param>
internal sealed record Purchase(StepKind Kind, IReadOnlyList<PlanChange> Changes, LoadedScenario Scenario)
{
    /// <summary>The purchases that give a valid scenario and change no fixed key.</summary>
    public static IEnumerable<Purchase> AllFor(LoadedScenario design, IReadOnlyList<string> fixedKeys)
    {
        (StepKind Kind, Change Change)[] offers =
        [
            (StepKind.Disks, Upgrade.Disks(_ => NamedDisk.All[^1].Model)), (StepKind.Network, Upgrade.Nics(NextUsual)),
            (StepKind.Cores, now => Upgrade.HostCores(2)(Upgrade.Cores(2)(now))), (StepKind.Memory, Upgrade.Memory(2)),
        ];
        foreach ((StepKind kind, Change change) in offers)
        {
            IReadOnlyList<PlanChange> changes = DesignFile.Of(design).Apply(change);
            bool isFree = !changes.Any(changed => fixedKeys.Any(key => PlanRules.Covers(key, changed.Path)));
            if (changes.Count > 0 && isFree && DesignFile.Changed(design, changes) is { } bought)
                yield return new Purchase(kind, changes, bought);
        }
    }

    private static Bandwidth NextUsual(Bandwidth nic) =>
        PriceTable.Reference.Nics.Select(usual => usual.Bandwidth).FirstOrDefault(usual => usual.BytesPerSecond > nic.BytesPerSecond, nic);
}
