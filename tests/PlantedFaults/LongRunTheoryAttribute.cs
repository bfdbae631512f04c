using System.Globalization;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>A test that takes too long for every build. It runs when AURIGRAPH_FUZZ_FAULTS says how many seeds to try for each
/// fault.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class LongRunTheoryAttribute : TheoryAttribute
{
    public LongRunTheoryAttribute()
    {
        if (Seeds == 0)
            Skip = "This takes ten minutes. Set AURIGRAPH_FUZZ_FAULTS=500 to try so many seeds for each fault.";
    }

    /// <summary>How many seeds to try for each fault; 0 if the test does not run.</summary>
    public static ulong Seeds { get; } =
        ulong.Parse(Environment.GetEnvironmentVariable("AURIGRAPH_FUZZ_FAULTS") ?? "0", CultureInfo.InvariantCulture);
}
