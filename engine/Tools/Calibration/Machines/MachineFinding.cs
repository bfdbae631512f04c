namespace Aurigraph.Calibration.Machines;

/// <summary>What a check of this machine found.</summary>
/// <param name="Name">What was checked.</param>
/// <param name="Value">What was found, with its unit.</param>
/// <param name="IsFine">Whether it suffices.</param>
/// <param name="Advice">What to do if it does not.</param>
public sealed record MachineFinding(string Name, string Value, bool IsFine, string Advice);
