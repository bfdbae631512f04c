using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Decides whether the memory of processes is that of the real node, or a budget that the scenario states.</summary>
internal static class RuntimeMemory
{
    private static readonly ByteCount Base = new(100_000_000);
    private static readonly ByteCount ThreadStack = new(96_000);

    /// <summary>Replaces <c>auto</c> by sizes if the scenario states a budget anywhere, or its cost table knows no process. Afterwards
    /// <c>runtime.base</c> is <c>auto</c> exactly if the process is modelled, so a resolved scenario reads back the same.</summary>
    /// <param name="root">The scenario, with its cost table completed.</param>
    public static void Complete(KeyValues root)
    {
        if (!root.TryGet(ScenarioKeys.Runtime, out KeyValues? runtime) || !root.TryGet(ScenarioKeys.Node, out KeyValues? node))
            return;
        (ByteCount? stated, ByteCount? stack) = (runtime.GetOr(NodeKeys.RuntimeBase, null), node.GetOr(NodeKeys.ThreadStack, null));
        bool knowsProcess = root.TryGet(ScenarioKeys.Costs, out KeyValues? costs)
            && costs.Has(CostKeys.OfNode[(int)NodeCost.MemoryPerProcess]);
        if (knowsProcess && stated is null && stack is null && !IsStatedForContainers(root))
            return;
        if (stated is null)
            runtime.Set(NodeKeys.RuntimeBase, Base, null);
        if (stack is null)
            node.Set(NodeKeys.ThreadStack, ThreadStack, null);
    }

    /// <summary>Whether the memory of processes is that of the real node.</summary>
    /// <param name="root">The completed scenario.</param>
    public static bool IsModelled(KeyValues root) => root.GetOr(ScenarioKeys.Runtime, null)?.GetOr(NodeKeys.RuntimeBase, null) is null;

    private static bool IsStatedForContainers(KeyValues root) => root.TryGet(ScenarioKeys.Deployment, out KeyValues? deployment)
        && deployment.Readable(DeploymentKeys.Containers).Any(group =>
            group.Value.GetOr(DeploymentKeys.Runtime, null)?.Has(DeploymentKeys.RuntimeBase) == true
            || group.Value.GetOr(DeploymentKeys.Node, null)?.Has(DeploymentKeys.ThreadStack) == true);
}
