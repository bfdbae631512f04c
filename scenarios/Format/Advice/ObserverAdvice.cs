using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of settings for observers that have no effect.</summary>
internal static class ObserverAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(KeyValues root, WarningList warnings)
    {
        if (root.GetOr(ScenarioKeys.Observers, null) is not { } group)
            return;
        // Resolved scenarios state every key, so the default is no reason to warn.
        warnings.When(!group.Get(ObserverKeys.IsTree) && group.Get(ObserverKeys.FanOut) != ObserverSettings.Tree.FanOut,
            "observers.fan-out-without-tree", "`observers.fanOut` has no effect without `observers.dissemination: tree`.");
    }
}
