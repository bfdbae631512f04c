namespace Aurigraph.Scenarios;

/// <summary>A warning about a setting that is valid but probably unwise. It does not stop a run, and reports show it.</summary>
/// <param name="Code">A stable identifier, such as <c>memory.does-not-fit</c>.</param>
/// <param name="Text">The warning as a sentence.</param>
public sealed record ScenarioWarning(string Code, string Text)
{
    /// <summary>The code for an override that changes nothing, because other keys replace it.</summary>
    public const string NoEffect = "set.no-effect";
}
