using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the slowdown, the age of streams, the nodes and the ports in <c>live</c>.</summary>
internal static class LiveChecks
{
    private const int LastPort = 65_535;
    private const int More = LiveSettings.PortsPerNode - 1;

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, Deployment deployment, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Live, out KeyValues? live))
            return;
        RunTime(root, live, context);
        StreamAge(root, live, context);
        ServiceSettingChecks.Run(root, live, deployment, context);
        NodeId[] nodes = [.. deployment.AllNodes];
        if (live.TryGet(LiveKeys.BasePort, out int first) && first + (nodes.Length * LiveSettings.PortsPerNode) - 1 > LastPort)
            context.Errors.Add(live.At(LiveKeys.BasePort), live.PathOf(LiveKeys.BasePort),
                $"{nodes.Length} nodes with {LiveSettings.PortsPerNode} ports each do not fit between {first} and {LastPort}; " +
                "use a lower port");
        var seen = new HashSet<NodeId>();
        foreach (ListItem<KeyValues> item in live.Readable(LiveKeys.Addresses))
        {
            if (item.Value.TryGet(LiveKeys.Node, out string? name))
            {
                if (!NodeId.TryParse(name, out NodeId id) || !nodes.Contains(id))
                    context.Errors.Add(item.Value.At(LiveKeys.Node), item.Value.PathOf(LiveKeys.Node),
                        $"`{name}` is not a node of the deployment");
                else if (!seen.Add(id))
                    context.Errors.Add(item.Value.At(LiveKeys.Node), item.Value.PathOf(LiveKeys.Node),
                        $"`{name}` already has an address; remove one of them");
            }
            if (item.Value.TryGet(LiveKeys.At, out string? at)
                && int.Parse(at[(at.LastIndexOf(':') + 1)..], CultureInfo.InvariantCulture) is < 1 or > LastPort - More)
                context.Errors.Add(item.Value.At(LiveKeys.At), item.Value.PathOf(LiveKeys.At),
                    $"the port must be from 1 to {LastPort - More}, because the node also uses the next {More}");
        }
    }

    private static void StreamAge(KeyValues root, KeyValues live, ReadContext context)
    {
        if (live.Has(LiveKeys.MaxStreamAge) && root.TryGet(ScenarioKeys.Storage, out KeyValues? storage)
            && storage.GetOr(NodeKeys.Nonces, NonceRule.Ordered) == NonceRule.Any)
            context.Errors.Add(live.At(LiveKeys.MaxStreamAge), live.PathOf(LiveKeys.MaxStreamAge),
                "a client whose stream ends sends its open transfers again, and could pay twice; "
                + "remove this key, or give a new network `storage.nonces: ordered`");
    }

    private static void RunTime(KeyValues root, KeyValues live, ReadContext context)
    {
        if (!live.TryGet(LiveKeys.Slowdown, out double factor) || factor == 1 || !root.TryGet(ScenarioKeys.Warmup, out Duration warmup)
            || !root.TryGet(ScenarioKeys.Duration, out Duration duration) || !root.TryGet(ScenarioKeys.Drain, out Duration drain))
            return;
        double seconds = (warmup + duration + drain).Seconds;
        double most = Math.Max(1, Math.Floor(ScaleModel.RunTimeMax.Seconds / seconds));
        if (seconds * factor > ScaleModel.RunTimeMax.Seconds)
            context.Errors.Add(live.At(LiveKeys.Slowdown), live.PathOf(LiveKeys.Slowdown), FormattableString.Invariant(
                $"a slowdown of {factor} makes a run of {NumberFormat.Span(seconds)} take {NumberFormat.Span(seconds * factor)}, ")
                + FormattableString.Invariant($"more than a day; use at most {most}, or shorten `warmup`, `duration` and `drain`"));
    }
}
