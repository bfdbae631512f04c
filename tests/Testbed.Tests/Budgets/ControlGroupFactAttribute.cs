using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests.Budgets;

/// <summary>A test that needs control groups; skipped with a reason where they are unavailable.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ControlGroupFactAttribute : FactAttribute
{
    private static readonly string? Missing = Try();

    /// <summary>Skips the test where this machine cannot create control groups.</summary>
    public ControlGroupFactAttribute() => Skip = Missing;

    private static string? Try()
    {
        try
        {
            ControlGroups.Detect().Make($"aurigraph-test-{Environment.ProcessId}", 1, new ByteCount(100_000_000)).Remove();
            return null;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return $"Control groups cannot be made here: {problem.Message}";
        }
    }
}
