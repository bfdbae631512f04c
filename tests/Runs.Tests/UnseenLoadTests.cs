using Aurigraph.Measurement;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

/// <summary>A run says which part of its scenario its figures do not cover.</summary>
public sealed class UnseenLoadTests
{
    [Theory]
    [InlineData("[5, 5, 5, 5, 40]", "at 4 s, is 8")]
    [InlineData("[40, 5, 5]", "Shorten the warm-up")]
    [InlineData("[5, 5, 40, 5, 40]", null)]
    public void A_peak_outside_the_window_gets_a_warning(string rates, string? words)
    {
        string? warning = Read("warmup=1s", $"workload.arrival={{ rates: {rates} }}").Reading.Warnings
            .FirstOrDefault(one => one.Code is "workload.trace-peak-unseen")?.Text;

        Assert.Equal(words is null, warning is null);
        Assert.Contains(words ?? "", warning ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void A_kind_that_was_hardly_drawn_is_named_with_its_cost()
    {
        RunResult result = Run("workload.mix=[{ name: pay, share: 99.999% }, { name: settle, share: 0.001%, cpu: 500ms }]");

        string warning = WarningOf(result, "workload.rare-kind");
        Assert.Contains("`settle` (500 ms of CPU time each)", warning, StringComparison.Ordinal);
        Assert.DoesNotContain("`pay`", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("eu-central", true)]
    [InlineData("us-east", false)]
    public void The_headline_says_if_no_link_between_regions_was_used(string business, bool isSaid)
    {
        string[] places =
            ["network=wan-3-regions", "deployment.containers[0].region=eu-central", $"deployment.containers[1].region={business}"];

        Assert.Equal(isSaid, VerdictOf(Run(places), places).Contains("were not used", StringComparison.Ordinal));
    }

    [Fact]
    public void The_headline_names_the_scenario_and_not_its_deployment() =>
        Assert.StartsWith("small ", VerdictOf(Run(), "deployment=option-b"), StringComparison.Ordinal);
}
