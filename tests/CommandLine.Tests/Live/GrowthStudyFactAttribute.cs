namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A test that needs the whole machine for too long to be part of every build.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class GrowthStudyFactAttribute : FactAttribute
{
    public GrowthStudyFactAttribute()
    {
        if (Environment.GetEnvironmentVariable("AURIGRAPH_GROWTH_STUDY") != "1")
            Skip = "This runs 65 nodes for three minutes. Set AURIGRAPH_GROWTH_STUDY=1.";
    }
}
