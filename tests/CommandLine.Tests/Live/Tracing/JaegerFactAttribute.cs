namespace Aurigraph.CommandLine.Tests.Live.Tracing;

/// <summary>A test that needs Jaeger; skipped where it is not installed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class JaegerFactAttribute : FactAttribute
{
    public JaegerFactAttribute()
    {
        if (JaegerServer.Program is null)
            Skip = "There is no program named jaeger-all-in-one on PATH (conda-forge has it).";
    }
}
