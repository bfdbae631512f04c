using System.Diagnostics;
using Aurigraph.Live.Tests.Endpoints.Prometheus;

namespace Aurigraph.CommandLine.Tests.Running;

/// <summary>A test that makes system calls fail with strace; skipped where that is not installed or not allowed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class StraceTheoryAttribute : TheoryAttribute
{
    public StraceTheoryAttribute()
    {
        if (ProgramOnPath.Find("strace") is null)
            Skip = "There is no program named strace on PATH (Debian: package strace).";
        else if (!MayTrace())
            Skip = "This system does not let strace trace a process.";
    }

    private static bool MayTrace()
    {
        using var strace = Process.Start("strace", ["-o", "/dev/null", "true"]);
        strace.WaitForExit();
        return strace.ExitCode == 0;
    }
}
