using System.Reflection;
using Aurigraph.Live.Nodes;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Turns on the runtime's profile-guided optimisation for commands that simulate for minutes. It first costs a second or two, and
/// then makes simulations up to a third faster. Other commands are too short to gain from it.</summary>
internal static class StudyRuntime
{
    private const string Variable = "DOTNET_TieredPGO";

    /// <summary>Starts the program again with that setting if the command line is such a study. Call it before anything else.</summary>
    public static void RestartIfStudy(string[] arguments)
    {
        // A user's program would repeat all that it has done before it called this one.
        bool isTool = Assembly.GetEntryAssembly() == typeof(StudyRuntime).Assembly;
        if (isTool && IsStudy(arguments) && Environment.GetEnvironmentVariable(Variable) is null)
            ProgramRestart.With([new(Variable, "1")]);
    }

    /// <summary>Real nodes would inherit the setting, although their costs were measured without it.</summary>
    internal static bool IsStudy(string[] arguments) => arguments is ["capacity" or "plan", ..]
        && !arguments.Any(argument => argument.StartsWith("--live", StringComparison.Ordinal));
}
