using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>The rules that apply to the connections of a node now. Safe to use from any thread.</summary>
public sealed class PathRules
{
    private Dictionary<NodeId, (PathRule Rule, VirtualTime Ends)> _rules = [];

    /// <summary>Replaces all rules. Peers without a rule are reached normally.</summary>
    public void Set(IEnumerable<PathRule> rules)
    {
        VirtualTime now = MonotonicClock.Instance.Now;
        Volatile.Write(ref _rules, rules.ToDictionary(r => r.Peer, r => (r, now + r.Rest)));
    }

    /// <summary>Whether messages to a peer are lost.</summary>
    internal bool IsCutTo(NodeId peer) => Find(peer) is { Rule.IsCutTo: true };

    /// <summary>Whether messages from a peer are lost.</summary>
    internal bool IsCutFrom(NodeId peer) => Find(peer) is { Rule.IsCutFrom: true };

    /// <summary>The rule for a peer, and when its loss and its bandwidth limit end; null if there is none.</summary>
    internal (PathRule Rule, VirtualTime Ends)? Find(NodeId peer) =>
        Volatile.Read(ref _rules).TryGetValue(peer, out (PathRule, VirtualTime) found) ? found : null;
}
