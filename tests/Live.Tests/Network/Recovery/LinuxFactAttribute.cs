namespace Aurigraph.Live.Tests.Network.Recovery;

/// <summary>A test of what only Linux offers; skipped elsewhere.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class LinuxFactAttribute : FactAttribute
{
    public LinuxFactAttribute() => Skip = OperatingSystem.IsLinux() ? null : "Only Linux limits how long packets may stay unanswered.";
}
