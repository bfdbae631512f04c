namespace Aurigraph.Runs.Progress;

/// <summary>A figure in a report on progress, for programs that read it.</summary>
/// <param name="Key">Its name, without spaces.</param>
/// <param name="Value">Its value, without spaces.</param>
public readonly record struct ProgressFact(string Key, string Value);
