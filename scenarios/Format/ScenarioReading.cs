using System.Diagnostics.CodeAnalysis;
using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios;

/// <summary>The result of reading a scenario.</summary>
public sealed record ScenarioReading
{
    /// <summary>The experiment; null if there are errors.</summary>
    public required ExperimentDefinition? Experiment { get; init; }

    /// <summary>All errors, sorted by position; empty if the scenario is valid.</summary>
    public required IReadOnlyList<ScenarioError> Errors { get; init; }

    /// <summary>Warnings about settings that are valid but probably unwise; empty if there are errors.</summary>
    public required IReadOnlyList<ScenarioWarning> Warnings { get; init; }

    /// <summary>What was read from each table that the scenario names; empty if there are errors.</summary>
    public IReadOnlyList<TableReading> Tables { get; init; } = [];

    /// <summary>The scenario with all keys and parts written out. It reads as the same experiment without the catalog or other files.
    /// Empty if there are errors.</summary>
    public required string ResolvedYaml { get; init; }

    /// <summary>Like <see cref="ResolvedYaml"/>, but with <c>chaos</c> instead of the drawn faults, so that another seed draws others.
    /// Null without that key.</summary>
    public string? ChaosYaml { get; init; }

    /// <summary>The scenario with only the keys that the file or an override sets. If the file has <c>chaos</c>, the drawn faults are
    /// listed instead. Empty if there are errors.</summary>
    public string OwnYaml { get; init; } = "";

    /// <summary>The number of containers per entry of <c>deployment.containers</c>; empty if there are errors.</summary>
    public IReadOnlyList<int> ContainerGroups { get; init; } = [];

    /// <summary>Whether the scenario sets no key of connections in <c>live</c>, so that a run may choose the ports.</summary>
    public bool LeavesPortsOpen { get; init; } = true;

    /// <summary>Whether references to files were errors. Whoever changes such a scenario must read the result in the same way.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Draws variants of the scenario. Its uncertain inputs are values with a range or a list, and costs with an uncertainty.
    /// Null if there are errors.</summary>
    public IScenarioDraws? Draws { get; init; }

    /// <summary>Whether the scenario has no errors.</summary>
    [MemberNotNullWhen(true, nameof(Experiment), nameof(Draws))]
    public bool IsValid => Experiment is not null && Draws is not null;
}
