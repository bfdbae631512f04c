using Aurigraph.Reports.Capacity;

namespace Aurigraph.Reports.Tests.Capacity;

public class CapacityTextTests
{
    [Fact]
    public void A_study_is_one_sentence_and_a_line_for_each_scenario()
    {
        IReadOnlyList<string> lines = CapacityText.Lines(SampleStudies.Options, "results/capacity/report.html");

        Assert.Equal(
            [
                "Option B, one host (state on disk, 16 cores) sustains 60K TPS (45K–75K) at p95 below 200 ms; claimed 1.0M.",
                "  Baseline             go     98K (74K–123K) TPS, p95 / p99 67 / 94 ms at 70 %, host cores first; planned 50K",
                "  Option A             go     78K (59K–98K) TPS, p95 / p99 67 / 94 ms at 70 %, host cores first; planned 50K",
                "  Option B, one host   go if  60K (45K–75K) TPS, p95 / p99 67 / 94 ms at 70 %, host cores first; if inputs are as stated: the low end, 45K, is below the planned 50K; if validator containers get more memory: 7 % free",
                "  Option B as written  no     does not fit: validator-container-1 needs 1,651 MB before the first transaction; its limit is 384 MB.",
                "  Take Option A: it sustains 78K TPS, and 50K are planned.",
                "  Arithmetic and simulation agree on the order.",
                "  One of six claims is met.",
                "  61 probes, 70 min of virtual time in 8 min; trace 9f3a61c07be2d415",
                "  report      results/capacity/report.html",
            ],
            lines);
    }

    [Fact]
    public void A_default_service_level_is_reported_with_its_reason()
    {
        IReadOnlyList<string> lines = CapacityText.Lines(
            SampleStudies.Options with { ServiceLevel = "finality.p95 < 420ms", ServiceLevelReason = "option-a takes 210 ms when idle" },
            "report.html");

        Assert.Contains(
            "  service level finality.p95 < 420ms (default, because option-a takes 210 ms when idle). State your own with --slo.", lines);
    }
}
