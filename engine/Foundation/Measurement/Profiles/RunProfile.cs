namespace Aurigraph.Measurement.Profiles;

/// <summary>The measurements from which the causes of a run are derived.</summary>
/// <param name="Uses">The bottleneck and other resources that are busy or were waited for; empty in a live run.</param>
/// <param name="Transactions">Where transactions waited.</param>
/// <param name="Queries">Where queries waited; empty in a live run.</param>
internal sealed record RunProfile(IReadOnlyList<ResourceUse> Uses, WaitProfile Transactions, WaitProfile Queries)
{
    public static RunProfile Empty { get; } = new([], WaitProfile.Empty, WaitProfile.Empty);

    /// <summary>What a resource did; null if that was not recorded.</summary>
    public ResourceUse? UseOf(Bottleneck resource) => Uses.FirstOrDefault(use =>
        string.Equals(use.Resource.Name, resource.Name, StringComparison.Ordinal)
        && string.Equals(use.Resource.Place.Id, resource.Place.Id, StringComparison.Ordinal));
}
