namespace Aurigraph.Calibration.Machines;

/// <summary>What a check of this machine found.</summary>
/// <param name="Name">What was checked.</param>
/// <param name="Value">What was found, with its unit.</param>
/// <param name="IsFine">Whether it suffices.</param>
/// <param name="Advice">What to do if it does not.</param>
public sealed record MachineFinding(string Name, string Value, bool IsFine, string Advice)
{
    /// <summary>Whether runs need it. Without the others they work, but show less.</summary>
    public bool IsRequired { get; init; } = true;
}
