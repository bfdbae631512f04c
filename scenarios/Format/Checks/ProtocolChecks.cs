using Aurigraph.Consensus;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that a scenario has only keys and faults that its consensus protocol knows.</summary>
internal static class ProtocolChecks
{
    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Consensus, out KeyValues? consensus)
            || !consensus.TryGet(ConsensusKeys.Protocol, out OrderingProtocol? protocol))
            return;
        foreach (Key key in consensus.Group.Keys.Where(k => consensus.IsWritten(k) && !consensus.Group.Applies(consensus, k)))
            Add(consensus, key);
        foreach (ListItem<KeyValues> fault in root.Readable(ScenarioKeys.Faults))
        {
            // The `disk` of a slow node is a speed. It only shares its name with what a crash does to the disk.
            if (fault.Value.Group.Keys.Any(k => k.Name == "slow"))
                continue;
            foreach (Key key in fault.Value.Group.Keys.Where(k => protocol.UnknownFaults.Contains(k.Name)
                && fault.Value.IsWritten(k) && !fault.Value.HasDefault(k, context)))
                Add(fault.Value, key);
        }

        void Add(KeyValues values, Key key) => context.Errors.Add(values.At(key), values.PathOf(key),
            $"the protocol `{protocol.Name}` does not support `{key.Name}`; remove it, "
                + $"or use `protocol: {OrderingProtocols.Default.Name}`");
    }
}
