using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Gateway;

/// <summary>What the gateway knows of one admitting node. The node is out once it has failed enough checks of its readiness, and at the
/// latest <see cref="GatewayChecks.FailoverDelay"/> after it went down. It is back when it has passed enough checks.</summary>
/// <param name="node">The node.</param>
/// <param name="time">Provides time.</param>
/// <param name="network">Answers the checks.</param>
/// <param name="slowdown">The factor of a scale model; at least 1.</param>
internal sealed class Backend(NodeId node, IClientClock time, IClientNetwork network, double slowdown)
{
    /// <summary>A check looks this often for the answer of a silent node, so a short pause of the process does not fail it.</summary>
    private const int LooksPerTimeout = 15;

    private bool _hasFailed;

    // Checks in a row whose result differs from that.
    private int _contrary;

    /// <summary>Raised when the checks take the node out.</summary>
    public event Action? Failed;

    public NodeId Node => node;

    /// <summary>Whether it gets no clients.</summary>
    public bool IsOut => _hasFailed || UntilGivenUp == Duration.Zero;

    /// <summary>How much longer the gateway waits for a node that is down; null if it is up.</summary>
    public Duration? UntilGivenUp =>
        network.DownFor(node) is { } down ? Duration.Max(Duration.Zero, (GatewayChecks.FailoverDelay * slowdown) - down) : null;

    /// <summary>Begins the checks. They fall between whole seconds, at which faults usually begin, so that a fault waits for its first
    /// check as long as it does on average.</summary>
    public void StartChecking() => time.After(GatewayChecks.Interval * (slowdown / 2), KeepChecking);

    /// <summary>Checks the node after a pause, and keeps doing so. The next pause begins only when a check has ended.</summary>
    private void KeepChecking() => time.After(GatewayChecks.Interval * slowdown, () => AwaitAnswer(LooksPerTimeout));

    private void AwaitAnswer(int looksLeft)
    {
        if (looksLeft > 0 && network.IsSilent(node))
        {
            time.After(GatewayChecks.AnswerTimeout * (slowdown / LooksPerTimeout), () => AwaitAnswer(looksLeft - 1));
            return;
        }
        bool hadFailed = _hasFailed;
        Count(network.IsReady(node));
        if (_hasFailed && !hadFailed)
            Failed?.Invoke();
        KeepChecking();
    }

    private void Count(bool? answer)
    {
        if (answer is not { } isReady)
        {
            (_hasFailed, _contrary) = (IsOut, 0);
            return;
        }
        _contrary = isReady == _hasFailed ? _contrary + 1 : 0;
        if (_contrary >= (_hasFailed ? GatewayChecks.Passes : GatewayChecks.Failures))
            (_hasFailed, _contrary) = (!isReady, 0);
    }
}
