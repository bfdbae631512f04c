namespace Aurigraph.Testbed.Processes;

/// <summary>Command that starts a process of this program.</summary>
/// <param name="Executable">The file to run.</param>
/// <param name="Arguments">Arguments that come before those of the command.</param>
public sealed record ProgramCommand(string Executable, IReadOnlyList<string> Arguments);
