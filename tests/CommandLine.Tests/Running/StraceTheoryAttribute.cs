using Aurigraph.Live.Tests.Endpoints.Prometheus;

namespace Aurigraph.CommandLine.Tests.Running;

/// <summary>A test that makes system calls fail with strace; skipped where that is not installed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class StraceTheoryAttribute : TheoryAttribute
{
    public StraceTheoryAttribute()
    {
        if (ProgramOnPath.Find("strace") is null)
            Skip = "There is no program named strace on PATH (Debian: package strace).";
    }
}
