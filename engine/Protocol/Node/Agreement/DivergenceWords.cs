using Aurigraph.Applications;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Tells an operator why the same transactions gave other balances, and what to do.</summary>
/// <param name="application">The user's own application; null for the built-in one.</param>
internal sealed class DivergenceWords(IApplication? application)
{
    private readonly Dictionary<NodeId, string> _runtimes = [];

    /// <summary>The likely cause, as a sentence without its full stop.</summary>
    private string Cause => application is null ? "The likely cause is faulty memory, a damaged state or a bug in this program"
        : $"The likely cause is the application {application.Name} version {application.Version}: its rules were changed without a "
            + "higher `Version`, or its results depend on more than the transaction and its accounts";

    /// <summary>Notes the runtime that a peer has named; empty if it names none.</summary>
    public void RunsOn(NodeId peer, string runtime) => _runtimes[peer] = runtime;

    /// <summary>The likely causes of other results than a peer's, without the last full stop.</summary>
    public string CauseWith(NodeId peer) =>
        _runtimes.GetValueOrDefault(peer, "") is { Length: > 0 } other && other != ProgramRelease.Runtime
            ? $"{Cause}. The runtimes differ too, which can change results: {ProgramRelease.Runtime} here, {other} on {peer}" : Cause;

    /// <summary>For a node that differs from most validators.</summary>
    public (string Problem, string Remedy) FromNetwork(DivergenceSearch search) => (
        $"this node gets other results than its network from the same transactions: {search.Finding}. {CauseWith(search.Peer)}",
        "Check that the network commits without this node; if it does not, keep all data folders as they are. If it does, move this "
        + "data folder aside, and start the node with an empty folder and the same program as the other nodes");

    /// <summary>For a node that executes its log again after a start.</summary>
    public (string Problem, string Remedy) FromOwnTrail(LogIndex entry) => (
        $"this node gets other balances from entry {entry} than when it first executed that entry. {Cause}",
        "The new results were not stored. Start the node with the program and the scenario that it ran with before; new rules need the "
        + "steps of \"Upgrade your application\" in the manual. If the earlier results were the wrong ones, and the network commits "
        + "without this node, give the node an empty folder");
}
