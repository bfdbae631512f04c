namespace Aurigraph.Units;

/// <summary>The name of the running program, for the commands that it starts or suggests.</summary>
public static class ProgramName
{
    /// <summary>The name of this project's own program.</summary>
    public const string Tool = "aurigraph-sim";

    /// <summary>The name of the executable without its extension. A user's program sets it once, before any command runs.</summary>
    public static string Text { get; set; } = Tool;

    /// <summary>Whether the program is a user's, with an application of its own.</summary>
    public static bool IsOfUser => Text != Tool;
}
