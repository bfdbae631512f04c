using Aurigraph.Fuzzing.Cores;

namespace Aurigraph.PlantedFaults.Tests.Trials;

/// <summary>The command <c>fuzz --core</c>: a random schedule of consensus cores.</summary>
internal static class CoreTrial
{
    /// <summary>Runs a seed. Returns the first safety violation, or null.</summary>
    public static string? Run(ulong seed) => new CoreJob(seed).Run(CancellationToken.None).Finding?.Message;
}
