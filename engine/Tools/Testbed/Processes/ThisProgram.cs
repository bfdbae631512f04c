using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Finds the command that starts a process of this program.</summary>
public static class ThisProgram
{
    /// <summary>The command: the executable of the program if there is one, otherwise the runtime with the program's assembly.</summary>
    /// <exception cref="LiveRunException">There is no executable, and the runtime is not known.</exception>
    public static ProgramCommand Command => CommandFor(Environment.ProcessPath, AppContext.BaseDirectory);

    /// <summary>The command for a process.</summary>
    /// <param name="process">The file that the process was started from; null if it is not known.</param>
    /// <param name="folder">Folder of the program's assemblies.</param>
    /// <exception cref="LiveRunException">There is no executable, and the runtime is not known.</exception>
    internal static ProgramCommand CommandFor(string? process, string folder)
    {
        string assembly = Path.Combine(folder, $"{ProgramName.Text}.dll");
        string executable = Path.ChangeExtension(assembly, OperatingSystem.IsWindows() ? ".exe" : null);
        if (File.Exists(executable))
            return new ProgramCommand(executable, []);
        if (process is null)
            throw new LiveRunException("This program does not know the file it was started from.");
        // An installed .NET tool is started by an executable outside its folder, which finds the assembly by itself.
        // A single file contains the assembly, and may have any name.
        return Path.GetFileNameWithoutExtension(process) == "dotnet"
            ? new ProgramCommand(process, [assembly]) : new ProgramCommand(process, []);
    }
}
