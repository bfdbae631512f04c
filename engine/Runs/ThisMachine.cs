using System.Runtime.InteropServices;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Runs;

/// <summary>The machine and the version of the program, as shown in results.</summary>
public static class ThisMachine
{
    /// <summary>Version of the program.</summary>
    public static string Version => ProgramRelease.Version;

    /// <summary>The machine.</summary>
    public static MachineEnvironment Environment { get; } =
        new(RuntimeInformation.OSDescription, Processor(), System.Environment.ProcessorCount, RuntimeInformation.FrameworkDescription);

    /// <summary>Bytes of memory that this process may use: those of the machine, or the limit of its container.</summary>
    public static long Memory => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    private static string Processor()
    {
        const string Information = "/proc/cpuinfo";
        if (!File.Exists(Information))
            return RuntimeInformation.ProcessArchitecture.ToString();
        string? model = File.ReadLines(Information).FirstOrDefault(l => l.StartsWith("model name", StringComparison.Ordinal));
        return model is null
            ? RuntimeInformation.ProcessArchitecture.ToString() : model[(model.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim();
    }
}
