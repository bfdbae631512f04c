using System.Text.Json.Nodes;
using Aurigraph.Runs.Progress;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>A run as browsers see it.</summary>
/// <param name="Id">Its number, from 1, or for a live run the name of its folder.</param>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="State">Its state.</param>
/// <param name="Share">The completed share of the load time, from 0 to 1.</param>
/// <param name="Result">ID of the result once it is done.</param>
/// <param name="Error">Why it failed.</param>
/// <param name="Seconds">The seconds since the browser last asked, with the names of the columns of timeline.csv.</param>
/// <param name="Next">How many seconds the browser knows now; it sends this number with its next question.</param>
internal sealed record RunView(
    string Id, string Scenario, RunState State, double Share, string? Result, string? Error, IReadOnlyList<JsonObject> Seconds, int Next)
{
    /// <summary>Whether another process runs it, so that it cannot be cancelled here.</summary>
    public bool IsLive { get; init; }

    /// <summary>The early knees of a capacity study, one for each scenario; null for a run.</summary>
    public IReadOnlyList<KneeInProgress>? Knees { get; init; }
}
