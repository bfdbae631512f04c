namespace Aurigraph.Simulation.Elections;

/// <summary>An invalid value in <see cref="ElectionSettings"/>.</summary>
/// <param name="Setting">The name of the property.</param>
/// <param name="What">The value found and the values allowed.</param>
public readonly record struct ElectionSettingError(string Setting, string What);
