namespace Aurigraph.Reports.Causes;

/// <summary>What an override must know about the lists of a scenario file, which the experiment has expanded.</summary>
/// <param name="ContainerGroups">The number of containers of each entry of <c>deployment.containers</c>.</param>
/// <param name="ListsFaults">Whether the key <c>faults</c> lists all faults, so that none is generated.</param>
public sealed record ScenarioOutline(IReadOnlyList<int> ContainerGroups, bool ListsFaults)
{
    /// <summary>For callers that need only the sentences of a remedy.</summary>
    internal static ScenarioOutline Unknown { get; } = new([], ListsFaults: false);
}
