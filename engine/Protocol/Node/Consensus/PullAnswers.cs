using Akka.Actor;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Answers the pulls of all other validators. A body takes memory until it is delivered, so together they stay within
/// <see cref="ReplicaSettings.PullBudget"/>. One body always goes to a validator that has none on its way, so that no validator waits for
/// a slower one.</summary>
internal sealed class PullAnswers
{
    private readonly SortedList<NodeId, Asker> _askers = [];
    private readonly NodeSettings _settings;
    private readonly NodeLink _link;
    private readonly Action<NodeId, BatchReference> _find;
    private readonly ActorTimer _deliveryTimer;

    /// <summary>Begins without any request.</summary>
    /// <param name="settings">The settings of the validator.</param>
    /// <param name="link">Sends the bodies.</param>
    /// <param name="context">The validator's actor.</param>
    /// <param name="find">Looks for a requested body. If there is one, it calls <see cref="Expect"/> before it returns.</param>
    public PullAnswers(NodeSettings settings, NodeLink link, IActorContext context, Action<NodeId, BatchReference> find)
    {
        (_settings, _link, _find) = (settings, link, find);
        _deliveryTimer = new ActorTimer(context, ContinueAll);
    }

    /// <summary>Takes in a pull.</summary>
    public void Request(NodeId asker, IReadOnlyList<BatchReference> references)
    {
        (BodySupply supply, PulledBodies sent) = Of(asker);
        supply.Request(sent.NotUnderWay(references));
    }

    /// <inheritdoc cref="BodySupply.Expect"/>
    public Action<BatchBody?> Expect(NodeId asker, BatchReference reference) => Of(asker).Supply.Expect(reference);

    /// <summary>The connection to a peer has room again.</summary>
    public void OnDrained(NodeId peer) => _askers.GetValueOrDefault(peer)?.Supply.Continue();

    private Asker Of(NodeId asker)
    {
        if (_askers.TryGetValue(asker, out Asker? known))
            return known;
        var sent = new PulledBodies(_link, asker);
        var supply = new BodySupply(reference => _find(asker, reference), body => TrySend(sent, body), _settings.Constants);
        return _askers[asker] = new Asker(supply, sent);
    }

    private bool TrySend(PulledBodies sent, BatchBody body)
    {
        if (sent.BytesUnderWay() == 0 || BytesUnderWay() + body.Reference.Bytes <= _settings.Replica.PullBudget.Bytes)
            return sent.TrySend(body);
        // The network does not report deliveries.
        _deliveryTimer.Set(_settings.StreamDelay);
        return false;
    }

    private long BytesUnderWay() => _askers.Values.Sum(asker => asker.Sent.BytesUnderWay());

    private void ContinueAll()
    {
        foreach (Asker asker in _askers.Values)
            asker.Supply.Continue();
    }

    private sealed record Asker(BodySupply Supply, PulledBodies Sent);
}
