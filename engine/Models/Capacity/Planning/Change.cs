namespace Aurigraph.Capacity.Planning;

/// <summary>Makes another design from a design. <see cref="Settings"/> and <see cref="Upgrade"/> have the changes that several callers
/// use, and <see cref="Design.Apply"/> states a change by the keys that <see cref="DesignKey"/> knows.</summary>
public delegate Design Change(Design design);
