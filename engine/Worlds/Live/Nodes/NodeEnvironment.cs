using System.Collections;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Experiment;

namespace Aurigraph.Live.Nodes;

/// <summary>Gives a process the <see cref="NodeVariables"/>. A variable that is set already keeps its value.</summary>
public static partial class NodeEnvironment
{
    /// <summary>Adds the settings to the environment of a process that is about to start.</summary>
    /// <param name="environment">Its variables.</param>
    /// <param name="container">Its container; null if that is not known.</param>
    public static void AddTo(IDictionary<string, string?> environment, Container? container = null)
    {
        foreach ((string name, string value) in NodeVariables.MissingFrom(ValueOf, container))
            environment[name] = value;

        string? ValueOf(string name) => environment.TryGetValue(name, out string? value) ? value : null;
    }

    /// <summary>Starts this program again with the settings, in the same process and with the same command line, if it lacks any. Call it
    /// before anything else. It returns if nothing lacks, on systems other than Linux, and if the system refuses; the node then runs with
    /// the settings that it has.</summary>
    public static void RestartIfMissing()
    {
        if (!OperatingSystem.IsLinux() || Environment.ProcessPath is not { } program)
            return;
        List<string> environment = [];
        foreach (KeyValuePair<string, string> variable in NodeVariables.MissingFrom(Environment.GetEnvironmentVariable, container: null))
            environment.Add($"{variable.Key}={variable.Value}");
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
                // Then they are those of another user's process with this number, or the folder is read-only and has none of ours.
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "execve", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string program, string?[] arguments, string?[] environment);
}
