using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How the committed stream reaches observers: the slim nodes that follow it.</summary>
/// <param name="FanOut">The most children of an observer in the tree, at least 2; null if validators serve all observers.</param>
/// <param name="MaxDelay">How long a validator collects entries for one message; not negative.</param>
public sealed record ObserverSettings(int? FanOut, Duration MaxDelay)
{
    /// <summary>The default without a tree.</summary>
    public static ObserverSettings Direct { get; } = new(null, CommittedStream.CollectTime);

    /// <summary>The default with a tree. Each message passes every observer, so messages are fewer and larger.</summary>
    public static ObserverSettings Tree { get; } = new(8, Duration.FromMilliseconds(100));

    /// <summary>The edges of the tree; none without one. Validators serve the first <see cref="FanOut"/> observers, the first of these
    /// serves the next ones, and so on. Observers of bodies and observers of headers form separate trees.</summary>
    public IEnumerable<(NodeId Parent, NodeId Child)> Edges(Deployment deployment)
    {
        ArgumentNullException.ThrowIfNull(deployment);
        if (FanOut is not { } fanOut)
            return [];
        return deployment.Containers.Where(c => c.Role == NodeRole.Slim && c.Follow != StreamContent.None)
            .GroupBy(c => c.Follow, (_, containers) => containers.SelectMany(c => c.Nodes).ToArray())
            .SelectMany(tree => tree.Skip(fanOut).Select((child, place) => (tree[place / fanOut], child)));
    }
}
