using System.Diagnostics;
using Aurigraph.Live.Nodes;

namespace Aurigraph.Benchmarks;

/// <summary>Starts this program again, with the runtime settings of live nodes.</summary>
internal static class OwnProgram
{
    /// <summary>Starts a process whose input and output are pipes.</summary>
    /// <exception cref="InvalidOperationException">It cannot be started.</exception>
    public static Process Start(params string[] arguments)
    {
        string self = Environment.ProcessPath
            ?? throw new InvalidOperationException("The path of this program is unknown; start it from its executable file.");
        string[] assembly = Path.GetFileNameWithoutExtension(self) == "dotnet" ? [typeof(OwnProgram).Assembly.Location] : [];
        var start = new ProcessStartInfo(self, [.. assembly, .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        NodeEnvironment.AddTo(start.Environment);
        return Process.Start(start) ?? throw new InvalidOperationException($"{self} could not be started.");
    }
}
