namespace Aurigraph.Conformance.Comparison;

/// <summary>The answer to a command.</summary>
/// <param name="Level">How closely it is compared.</param>
/// <param name="Lines">The lines of the answer, as a transcript writes them.</param>
/// <param name="IsError">Whether the command failed.</param>
/// <param name="IsSupported">Whether the command is supported. If not, the only line says what is missing.</param>
/// <param name="IsBroken">Whether the core violated an invariant. If so, the only line says which.</param>
public sealed record Answer(Level Level, IReadOnlyList<string> Lines, bool IsError = false, bool IsSupported = true, bool IsBroken = false)
{
    /// <summary>Creates the answer of a failed command.</summary>
    public static Answer Error(Level level, string text) => new(level, [text], IsError: true);

    /// <summary>Creates the answer to an unsupported command or argument.</summary>
    public static Answer Unsupported(Level level, string what) => new(level, [what], IsSupported: false);
}
