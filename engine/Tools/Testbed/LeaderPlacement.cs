using System.Diagnostics;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Testbed;

/// <summary>Moves the leadership to a chosen validator before the load starts.</summary>
/// <param name="view">The cluster.</param>
/// <param name="send">Gives an order to a node.</param>
/// <param name="electionTimeout">The longest election timeout.</param>
internal sealed class LeaderPlacement(ClusterView view, Func<NodeId, NodeOrder, Task> send, Duration electionTimeout)
{
    private const int AttemptsMax = 5;
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    /// <summary>Hands the leadership over, and waits until a quorum follows.</summary>
    /// <returns>A warning if the validator did not become leader; otherwise null.</returns>
    public async Task<Warning?> MoveToAsync(NodeId wanted, CancellationToken cancellation)
    {
        // A leader gives up a hand-over after an election timeout. Nodes that have just started are slow whatever their timeout is.
        var patience = TimeSpan.FromSeconds(Math.Max(2, 2 * electionTimeout.Seconds));
        for (int attempt = 0; attempt < AttemptsMax && view.Leader != wanted; attempt++)
        {
            if (view.Leader is { IsNone: false } leader)
                await send(leader, new HandOverOrder(wanted)).ConfigureAwait(false);
            for (var waited = Stopwatch.StartNew(); view.Leader != wanted && waited.Elapsed < patience; view.Update())
                await Task.Delay(Tick, cancellation).ConfigureAwait(false);
        }
        return view.Leader == wanted ? null : new Warning("live.other-leader",
            $"The simulation of this seed elects {wanted}, which did not take over the leadership here. "
            + "Finality depends on where the leader is, so it may differ between the two.");
    }
}
