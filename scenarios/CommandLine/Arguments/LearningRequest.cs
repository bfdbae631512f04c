using Aurigraph.Calibration.Monitoring;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>What <c>calibrate --prometheus</c> is asked to do. Paths are as the user wrote them.</summary>
/// <param name="History">What to read.</param>
/// <param name="Scenario">The scenario that describes the network.</param>
/// <param name="Set">Its overrides.</param>
/// <param name="Slowdown">The override that makes it a scale model; empty for none.</param>
/// <param name="Costs">The file for the cost table.</param>
/// <param name="Trace">The file for the observed load; null for none.</param>
internal sealed record LearningRequest(
    HistoryRequest History, string Scenario, IReadOnlyList<string> Set, IReadOnlyList<string> Slowdown, string Costs, string? Trace)
{
    /// <summary>The file for the page, beside the table.</summary>
    public string Page => Path.ChangeExtension(Costs, ".html");
}
