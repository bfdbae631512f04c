using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Capacity;

public class CapacityTextTests
{
    [Fact]
    public void A_default_service_level_is_reported_with_its_reason()
    {
        IReadOnlyList<string> lines = TerminalWriter.Lines(CapacityReport.Of(
            SampleStudies.Options with { ServiceLevel = "finality.p95 < 420ms", ServiceLevelReason = "option-a takes 210 ms when idle" }));

        Assert.Contains(
            "  service level finality.p95 < 420ms (default, because option-a takes 210 ms when idle). State your own with --slo.", lines);
    }
}
