namespace Aurigraph.Scenarios.Compose;

/// <summary>A Compose project cannot be read. The message holds no value from the project, because any value may be a secret.</summary>
/// <param name="error">Place, cause and remedy.</param>
public sealed class ComposeException(ScenarioError error) : Exception(error.ToString())
{
    /// <summary>Place, cause and remedy.</summary>
    public ScenarioError Error { get; } = error;
}
