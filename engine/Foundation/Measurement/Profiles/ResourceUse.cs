namespace Aurigraph.Measurement.Profiles;

/// <summary>What one resource did in the measurement window.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="Shares">Its uses, the largest first; at least one.</param>
internal sealed record ResourceUse(Bottleneck Resource, IReadOnlyList<WorkShare> Shares)
{
    public WorkKind Largest => Shares[0].Work;

    /// <summary>The share of some kinds of work together, from 0 to 1.</summary>
    public double ShareOf(params WorkKind[] kinds) => Shares.Where(use => kinds.Contains(use.Work)).Sum(use => use.Share);
}
