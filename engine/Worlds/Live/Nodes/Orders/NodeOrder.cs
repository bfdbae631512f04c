using System.Globalization;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>An order of a live run to one of its nodes. Orders come from the process that started the node: as a call, or as a line on
/// standard input. Nobody can give them over the network.</summary>
public abstract record NodeOrder
{
    /// <summary>The nodes that the order names.</summary>
    public abstract IEnumerable<NodeId> Named { get; }

    /// <summary>The first word of the order's line.</summary>
    protected abstract string Word { get; }

    /// <summary>The other words.</summary>
    protected abstract IEnumerable<string> Arguments { get; }

    /// <summary>Reads the line that <see cref="ToString"/> writes; null for any other line.</summary>
    public static NodeOrder? Read(string line)
    {
        ArgumentNullException.ThrowIfNull(line);
        string[] words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words switch
        {
            [VotersOrder.Name, _, ..] when NodesIn(words) is { } voters && voters.All(v => v.Role == NodeRole.Validator) =>
                new VotersOrder(voters),
            [HandOverOrder.Name, _] when NodesIn(words) is [{ Role: NodeRole.Validator } to] => new HandOverOrder(to),
            [ResetOrder.Name, _] when NodesIn(words) is [var peer] => new ResetOrder(peer),
            [DiskOrder.Name, var troubles] when Enum.TryParse(troubles, out DiskTroubles found) => new DiskOrder(found),
            [DiskOrder.Name, var troubles, var factor] when Enum.TryParse(troubles, out DiskTroubles found)
                && double.TryParse(factor, CultureInfo.InvariantCulture, out double speed) && speed is > 0 and <= 1 =>
                new DiskOrder(found) { Speed = speed },
            [PauseOrder.Name, var state] when bool.TryParse(state, out bool isPaused) => new PauseOrder(isPaused),
            [PathsOrder.Name, ..] when RulesIn(words) is { } rules => new PathsOrder(rules),
            _ => null,
        };
    }

    /// <summary>Writes the order as a line.</summary>
    public sealed override string ToString() => $"{Word} {string.Join(' ', Arguments)}".TrimEnd();

    private static IReadOnlyList<NodeId>? NodesIn(string[] words)
    {
        var nodes = new List<NodeId>();
        foreach (string word in words.Skip(1))
        {
            if (!NodeId.TryParse(word, out NodeId node))
                return null;
            nodes.Add(node);
        }
        return nodes;
    }

    private static IReadOnlyList<PathRule>? RulesIn(string[] words)
    {
        var rules = new List<PathRule>();
        foreach (string word in words.Skip(1))
        {
            if (!PathRule.TryParse(word, out PathRule? rule))
                return null;
            rules.Add(rule);
        }
        return rules;
    }
}
