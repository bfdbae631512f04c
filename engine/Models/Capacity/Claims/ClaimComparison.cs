namespace Aurigraph.Capacity.Claims;

/// <summary>How a projection must compare with the claimed figure for the claim to be met.</summary>
public enum ClaimComparison
{
    /// <summary>Greater than or equal; usual for rates.</summary>
    AtLeast,

    /// <summary>Greater.</summary>
    Above,

    /// <summary>Less than or equal; usual for latencies and memory.</summary>
    AtMost,

    /// <summary>Less.</summary>
    Below,

    /// <summary>Equal within the tolerance of the comparison; usual for counts.</summary>
    Equal,
}
