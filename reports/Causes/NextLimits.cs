using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Text;

namespace Aurigraph.Reports.Causes;

/// <summary>Extends a remedy to other resources that are nearly full. Relieving only the first would gain little.</summary>
internal static class NextLimits
{
    private const int AddedMax = 2;

    private static readonly string[] OfResources =
    [
        CauseKinds.Cores, CauseKinds.Thread, CauseKinds.Apply, CauseKinds.Nic, CauseKinds.Window, CauseKinds.DiskReads,
        CauseKinds.DiskWrites,
    ];

    /// <summary>The diagnosis with those further changes; unchanged if its cause is not a resource.</summary>
    public static Diagnosis AddTo(Diagnosis found, Evidence run)
    {
        if (!OfResources.Contains(found.Kind, StringComparer.Ordinal))
            return found;
        (Remedy remedy, int added) = (found.Remedy, 0);
        foreach (ResourceUse use in run.Result.Profile.Uses.Where(IsNearlyFull).OrderByDescending(use => use.Resource.Utilisation))
        {
            if (added == AddedMax || new ResourceCauses(run).Of(use.Resource)?.Remedy is not { Overrides.Count: > 0 } next
                || next.Overrides.Any(change => remedy.Overrides.Any(made => Collide(made, change))))
                continue;
            remedy = new Remedy(
                $"{remedy.Text} In addition, {LossCause.Use(use.Resource)}. {next.Text}", [.. remedy.Overrides, .. next.Overrides]);
            added++;
        }
        return found with { Remedy = remedy };
    }

    /// <summary>Syncs and wake-ups fill idle time, and give way to more load.</summary>
    private static bool IsNearlyFull(ResourceUse use) =>
        use.Resource.Utilisation * (1 - use.ShareOf(WorkKind.Syncs, WorkKind.WakeUps)) >= LoadShares.Queueing;

    /// <summary>Whether two overrides set the same key, as <c>list[0].key</c> and <c>list[*].key</c> do.</summary>
    private static bool Collide(string one, string other)
    {
        static string[] PathOf(string change) => change.Split('=')[0].Split('[', ']');
        (string[] first, string[] second) = (PathOf(one), PathOf(other));
        return first.Length == second.Length
            && first.Zip(second, (a, b) => a is "*" || b is "*" || string.Equals(a, b, StringComparison.Ordinal)).All(isSame => isSame);
    }
}
