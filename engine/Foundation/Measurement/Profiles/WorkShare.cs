namespace Aurigraph.Measurement.Profiles;

/// <summary>One use of a resource.</summary>
/// <param name="Work">The kind of work.</param>
/// <param name="Share">Its share of the time for which the resource was busy, above 0 and at most 1.</param>
internal sealed record WorkShare(WorkKind Work, double Share);
