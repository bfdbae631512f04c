using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Everything that reading needs besides the text.</summary>
/// <param name="Errors">Receives the errors.</param>
/// <param name="Parts">Loads parts and files that the text refers to.</param>
internal sealed record ReadContext(ScenarioErrors Errors, PartFiles Parts)
{
    /// <summary>Receives the uncertain inputs.</summary>
    public InputList Inputs { get; init; } = new();

    /// <summary>Receives the warnings about the text itself.</summary>
    public WarningList Warnings { get; init; } = new();

    /// <summary>What need not be read again; null to read everything.</summary>
    public KnownValues? Known { get; init; }

    /// <summary>Receives what was read from each table.</summary>
    public List<TableReading> Tables { get; } = [];

    /// <summary>Receives the path and the value of each override that a user wrote, in the order in which they are applied.</summary>
    public List<(string Path, SourceNode Value)> Overrides { get; } = [];

    /// <summary>Reads a value, or takes it from <see cref="Known"/>. Adds an error for each problem, and returns whether there were
    /// none.</summary>
    public bool TryRead(Shape shape, SourceNode node, string path, out object? value) =>
        Known is null ? shape.TryReadAny(node, path, this, out value) : Known.TryRead(shape, node, path, this, out value);
}
