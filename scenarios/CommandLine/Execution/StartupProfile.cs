using System.Runtime;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Lets another core compile methods before a simulation needs them (multicore JIT). The build records which methods those are;
/// see Precompile.targets. The runtime ignores what was recorded for other versions of an assembly.</summary>
internal static class StartupProfile
{
    private const string FileName = "startup.profile";

    /// <summary>The build sets this environment variable to the folder for a new profile.</summary>
    private const string RecordVariable = "AURIGRAPH_RECORD_STARTUP";

    /// <summary>Starts to compile if the command line asks for a simulation and the build left a profile.</summary>
    public static void Start(string[] arguments)
    {
        if (arguments is not ["run", ..] || Array.IndexOf(arguments, "--live") >= 0 || !ThisProcess.IsProgram)
            return;
        string recorded = Path.Combine(AppContext.BaseDirectory, FileName);
        if (Environment.GetEnvironmentVariable(RecordVariable) is { Length: > 0 } folder)
            StartIn(folder);
        else if (File.Exists(recorded) && Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) is { Length: > 0 } home)
            Play(recorded, home);
    }

    // The runtime reads a profile at once, and overwrites it without a lock when the process ends. So it gets a short-lived link.
    // Its folder must be private: in a shared one, another user could recreate the link and redirect that write.
    private static void Play(string recorded, string home)
    {
        try
        {
            DirectoryInfo folder = Directory.CreateDirectory(Path.Combine(home, $".aurigraph-startup-{Guid.NewGuid():N}"));
            try
            {
                File.CreateSymbolicLink(Path.Combine(folder.FullName, FileName), recorded);
                StartIn(folder.FullName);
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // Without a writable home folder or the right to create links, the simulation only starts more slowly.
        }
    }

    private static void StartIn(string folder)
    {
        ProfileOptimization.SetProfileRoot(folder);
        ProfileOptimization.StartProfile(FileName);
    }
}
