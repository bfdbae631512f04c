namespace Aurigraph.Capacity.Planning;

/// <summary>Makes another design from a design. <see cref="Settings"/> and <see cref="Upgrade"/> have the changes that several callers
/// use, and <see cref="Design.Apply"/> states any change as scenario keys.</summary>
public delegate Design Change(Design design);
