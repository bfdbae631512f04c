namespace Aurigraph.Capacity.Planning;

/// <summary>One change of a scenario.</summary>
/// <param name="Path">The scenario key, in the syntax of <c>--set</c>.</param>
/// <param name="From">The present value.</param>
/// <param name="To">The new value.</param>
public sealed record PlanChange(string Path, string From, string To)
{
    /// <summary>The change as an argument of <c>--set</c>.</summary>
    public string Setting => $"{Path}={To}";

    /// <inheritdoc/>
    public override string ToString() => $"{Path}: {From} -> {To}";
}
