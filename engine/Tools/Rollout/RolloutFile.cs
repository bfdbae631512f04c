namespace Aurigraph.Rollout;

/// <summary>A file of a rollout.</summary>
/// <param name="Path">Path within the rollout's folder, with <c>/</c> as separator.</param>
/// <param name="Content">Its text, with line feeds as line ends.</param>
/// <param name="IsSecret">Whether only its owner may read it.</param>
public sealed record RolloutFile(string Path, string Content, bool IsSecret = false);
