using Aurigraph.Applications;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Tells an operator why the same transactions gave other balances, and what to do.</summary>
/// <param name="application">The user's own application; null for the built-in one.</param>
internal sealed class DivergenceWords(IApplication? application)
{
    /// <summary>The likely cause, as a sentence without its full stop.</summary>
    public string Cause => application is null ? "The likely cause is faulty memory, a damaged state or a bug in this program"
        : $"The likely cause is the application {application.Name} version {application.Version}: its rules were changed without a "
            + "higher `Version`, or its results depend on more than the transaction and its accounts";

    /// <summary>For a node that differs from most validators.</summary>
    public (string Problem, string Remedy) FromNetwork(DivergenceSearch search) => (
        $"this node gets other results than its network from the same transactions: {search.Finding}. {Cause}",
        "Check that the network commits without this node; if it does not, keep all data folders as they are. If it does, move this "
        + "data folder aside, and start the node with an empty folder and the same program as the other nodes");

    /// <summary>For a node that executes its log again after a start.</summary>
    public (string Problem, string Remedy) FromOwnTrail(LogIndex entry) => (
        $"this node gets other balances from entry {entry} than when it first executed that entry. {Cause}",
        "The new results were not stored. Start the node with the program and the scenario that it ran with before; new rules need the "
        + "steps of \"Upgrade your application\" in the manual. If the earlier results were the wrong ones, and the network commits "
        + "without this node, give the node an empty folder");
}
