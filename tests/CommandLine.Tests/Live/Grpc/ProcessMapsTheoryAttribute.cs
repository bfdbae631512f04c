namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>A test that reads which files a process has mapped; skipped except on Linux.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ProcessMapsTheoryAttribute : TheoryAttribute
{
    public ProcessMapsTheoryAttribute() => Skip = OperatingSystem.IsLinux() ? null : "Only Linux lists mapped files in /proc.";
}
