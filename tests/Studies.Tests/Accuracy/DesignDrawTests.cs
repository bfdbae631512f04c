using Aurigraph.Scenarios;
using Aurigraph.Studies.Accuracy;

namespace Aurigraph.Studies.Tests.Accuracy;

public sealed class DesignDrawTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_usual_24_designs_cover_the_ranges(ulong seed)
    {
        DrawnDesign[] designs = [.. Enumerable.Range(1, 24).Select(number => DesignDraw.Of(seed, number))];

        Assert.Equal((12, 6), (designs.Count(d => d.IsOverloaded), designs.Count(d => d.HasSlowDevice)));
        Assert.Equal(6, designs.Count(d => d.Use is >= 0.6 and <= 0.85));
        Assert.Equal(Enum.GetValues<DrawnLimit>(), designs.Where(d => d.IsOverloaded).Select(d => d.Limit).Distinct().Order());
        Assert.Equal(4, designs.Where(d => d.Use is not null).DistinctBy(d => d.Protocol).Count());
        Assert.Equal([1, 3, 4, 5, 7], designs.Select(d => d.Validators).Distinct().Order());
        Assert.Contains(designs, d => d.LoadShare < 0.003);
        Assert.Contains(designs, d => d.LoadShare is > 0.23 and <= 0.7);
        Assert.All(
            (Func<DrawnDesign, bool>[])[d => d.IsSigned, d => d.IsOnDisk, d => d.LatencyMs > 0, d => d.Slim > 0, d => d.SharesProcess],
            choice => Assert.Equal(2, designs.Select(choice).Distinct().Count()));
    }

    [Fact]
    public void Cores_are_overloaded_with_every_protocol() => Assert.Equal(4, Enumerable.Range(1, 48)
        .Select(number => DesignDraw.Of(1, number)).Where(d => d.IsOverloaded && !d.HasSlowDevice).DistinctBy(d => d.Protocol).Count());

    [Fact]
    public void A_seed_gives_the_same_design_again_and_another_seed_another()
    {
        Assert.Equal(DesignDraw.Of(1, 5), DesignDraw.Of(1, 5));
        Assert.NotEqual(DesignDraw.Of(1, 5), DesignDraw.Of(2, 5));
    }

    [Theory]
    [InlineData(1, 4)]
    [InlineData(64, 256)]
    public void Designs_are_valid_scenarios_on_small_and_large_machines(int cores, long gigabytes) =>
        Assert.All(Enumerable.Range(1, 24), number => Assert.Empty(ScenarioReader.ReadText(
            DesignDraw.Of(1, number).Yaml(new LedgerMachine(cores, gigabytes * 1_000_000_000, ""), 100)
                .Replace(LedgerFolder.CostsName, "reference", StringComparison.Ordinal), "design.yaml").Errors));
}
