using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Where something is written.</summary>
/// <param name="File">The file.</param>
/// <param name="Folder">Where its relative paths start; not always the folder of the file.</param>
/// <param name="Line">From 1; 0 for the whole file.</param>
/// <param name="Column">From 1; 0 for the whole file.</param>
internal sealed record ComposePlace(string File, string Folder, int Line = 0, int Column = 0)
{
    /// <summary>An error at this place.</summary>
    public ComposeException Error(string key, string message) =>
        new(new ScenarioError(CommentText.Of(File), Line, Column, CommentText.Of(key), CommentText.Of(message)));

    /// <summary>The path of a file that is named here, perhaps as on Windows.</summary>
    public string Resolve(string path) => Path.Combine(Folder, path.Replace('\\', '/').Replace('\0', '?'));
}
