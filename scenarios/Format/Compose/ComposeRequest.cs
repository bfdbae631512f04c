namespace Aurigraph.Scenarios.Compose;

/// <summary>Which Compose project to load.</summary>
/// <param name="Paths">One folder, or files of which the later ones override the earlier ones; at least one path.</param>
public sealed record ComposeRequest(IReadOnlyList<string> Paths)
{
    /// <summary>The active profiles; if there are none, those of <c>COMPOSE_PROFILES</c>.</summary>
    public IReadOnlyList<string> Profiles { get; init; } = [];

    /// <summary>The value of a variable of the process; null if it is not set. It wins over <c>.env</c>.</summary>
    public Func<string, string?> Variables { get; init; } = _ => null;
}
