using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Chooses the validators that send the committed stream, and their order for round robin. The leader's network link is the
/// busiest, so validators in its container send nothing if there are others. The remaining containers take turns, which spreads the stream
/// over their links. Pure.</summary>
internal static class PublisherOrder
{
    /// <summary>Returns the validators that send the stream under a given leader. Without a known leader these are all validators; a leader
    /// sends only if it is the only validator.</summary>
    public static IReadOnlyList<NodeId> For(NodeSettings settings, NodeId leader)
    {
        IReadOnlyList<NodeId> validators = settings.Validators;
        IReadOnlyList<int> containers = settings.ValidatorContainers;
        int leads = -1;
        for (int i = 0; i < validators.Count; i++)
        {
            if (validators[i] == leader)
                leads = containers[i];
        }
        var order = new List<(int Turn, int Container, NodeId Node)>();
        var turns = new Dictionary<int, int>();
        for (int i = 0; i < validators.Count; i++)
        {
            int turn = turns[containers[i]] = turns.GetValueOrDefault(containers[i]) + 1;
            order.Add((turn, containers[i], validators[i]));
        }
        order.Sort();
        NodeId[] elsewhere = [.. order.Where(o => o.Container != leads).Select(o => o.Node)];
        if (elsewhere.Length > 0)
            return elsewhere;
        NodeId[] others = [.. order.Where(o => o.Node != leader).Select(o => o.Node)];
        return others.Length > 0 ? others : validators;
    }
}
