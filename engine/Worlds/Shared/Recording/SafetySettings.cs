namespace Aurigraph.Worlds.Recording;

/// <summary>Which safety checks a run has.</summary>
/// <param name="Checks">Whether safety properties are checked.</param>
/// <param name="HasSeparateBodies">Whether bodies are stored separately from the entries that refer to them.</param>
public sealed record SafetySettings(bool Checks, bool HasSeparateBodies);
