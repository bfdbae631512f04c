namespace Aurigraph.Conformance.Comparison;

/// <summary>Counts the outcomes of the directives of one level.</summary>
/// <param name="Pass">Directives with the expected answer.</param>
/// <param name="Total">All directives, including unsupported ones.</param>
/// <param name="Unsupported">Unsupported directives.</param>
public readonly record struct LevelTotals(int Pass, int Total, int Unsupported)
{
    /// <summary>Directives with an unexpected answer.</summary>
    public int Differing => Total - Pass - Unsupported;
}
