using System.Collections;
using System.Runtime.InteropServices;
using System.Text;

namespace Aurigraph.Live.Nodes;

/// <summary>Changes settings that the runtime reads only from the environment, and only when it starts.</summary>
public static partial class ProgramRestart
{
    /// <summary>Starts this program again with more variables, in the same process and with the same command line. Call it before anything
    /// else. It returns if there are none, on systems other than Linux, and if the system refuses; the program then runs with the settings
    /// that it has.</summary>
    /// <param name="missing">Variables that the environment does not have yet.</param>
    public static void With(IEnumerable<KeyValuePair<string, string>> missing)
    {
        if (!OperatingSystem.IsLinux() || Environment.ProcessPath is not { } program)
            return;
        List<string> environment = [.. missing.Select(variable => $"{variable.Key}={variable.Value}")];
        if (environment.Count == 0)
            return;
        foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
            environment.Add($"{variable.Key}={variable.Value}");
        string[] arguments = Encoding.UTF8.GetString(File.ReadAllBytes("/proc/self/cmdline"))[..^1].Split('\0');
        DeleteDiagnosticFiles();
        _ = Execute(program, [.. arguments, null], [.. environment, null]);
    }

    /// <summary>The runtime makes files for debuggers and profilers, and would delete them only at an orderly end.</summary>
    private static void DeleteDiagnosticFiles()
    {
        if (!Directory.Exists(Path.GetTempPath()))
            return;
        foreach (string prefix in (string[])["clr-debug-pipe", "dotnet-diagnostic"])
        {
            try
            {
                foreach (string file in Directory.GetFiles(Path.GetTempPath(), $"{prefix}-{Environment.ProcessId}-*"))
                    File.Delete(file);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // Then they belong to another user's process with this number, or the folder is read-only and has none of ours.
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "execve", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string program, string?[] arguments, string?[] environment);
}
