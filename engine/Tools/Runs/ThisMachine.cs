using System.Runtime.InteropServices;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Runs;

/// <summary>The machine and the version of the program, as shown in results.</summary>
public static class ThisMachine
{
    private const string BootId = "/proc/sys/kernel/random/boot_id";

    /// <summary>Version of the program.</summary>
    public static string Version => ProgramRelease.Version;

    /// <summary>The machine.</summary>
    public static MachineEnvironment Environment { get; } =
        new(RuntimeInformation.OSDescription, Processor(), System.Environment.ProcessorCount, RuntimeInformation.FrameworkDescription);

    /// <summary>Bytes of memory that this process may use: those of the machine, or the limit of its container.</summary>
    public static long Memory => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>Equal for processes that share their cores: the running kernel, a slash, and the processors that this process may use.
    /// Other systems than Linux have only the name of the machine.</summary>
    internal static string Hardware => !File.Exists(BootId) ? System.Environment.MachineName : $"{File.ReadAllText(BootId).Trim()}/"
        + File.ReadLines("/proc/self/status").FirstOrDefault(l => l.StartsWith("Cpus_allowed:", StringComparison.Ordinal));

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
