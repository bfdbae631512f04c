using System.Globalization;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>Drawn values span what <c>plan</c> may choose, so that it recommends no setting that was never tried.</summary>
public sealed class PlannedRangeTests
{
    private static readonly PriceTable Prices = PriceTable.Reference;

    private static readonly Dictionary<string, double> Units = new(StringComparer.Ordinal)
    {
        [""] = 1, ["B"] = 1, ["KB"] = 1e3, ["MB"] = 1e6, ["GB"] = 1e9, ["TB"] = 1e12, ["ns"] = 1e-9, ["us"] = 1e-6, ["ms"] = 1e-3,
        ["s"] = 1, ["Gbps"] = 1e9, ["MB/s"] = 1e6, ["GB/s"] = 1e9, ["K/s"] = 1e3, ["M/s"] = 1e6,
    };

    private static readonly Lazy<ILookup<string, string>> Drawn = new(() => DrawnSeeds.Simulated.SelectMany(r => ValuesOf(DesignOf(r)))
        .Distinct().ToLookup(v => v.Key, v => v.Value, StringComparer.Ordinal));

    [Fact]
    public void Every_key_that_a_plan_may_change_is_drawn_with_several_values() =>
        Assert.Equal([], Drawn.Value.Where(values => values.Count(v => v != DesignKey.Unused) < 2).Select(values => values.Key));

    [Fact]
    public void The_million_and_every_option_of_a_search_around_it_are_in_the_drawn_range()
    {
        string file = Path.Combine(RepositoryFolder.Root, "scenarios/catalog/million.yaml");
        Design million = DesignOf(ScenarioReader.Read(file));
        var target = new PlanTarget(1e6, million.Experiment.Thresholds);
        var space = new DesignSpace(million, target, PlanRules.Default);
        IEnumerable<DesignLayout> layouts = new RegularLayouts(space).All(usesReleases: true).Concat(new SettingsSpace(space).Layouts());

        AssertInRange(layouts.Select(layout => space.Held(layout.From)).SelectMany(ValuesOf));
    }

    [Fact]
    public void All_hardware_that_has_a_price_is_in_the_drawn_range() => AssertInRange(
    [
        .. Prices.Nics.Select(nic => ("network.nic", KeyText.Network(nic.Bandwidth))),
        .. Prices.Disks.Select(disk => ("costs.diskBandwidth", KeyText.Disk(disk.Speed.Model.Writes))),
        .. Prices.Disks.Select(disk => ("costs.diskSyncLatency", $"{disk.Speed.Model.SyncLatency}")),
        ("deployment.containers[].cores", "1"), ("deployment.containers[].cores", $"{Prices.CoresMax}"),
        ("deployment.containers[].memory", $"{ContainerSizes.Memory(0)}"),
    ]);

    [Fact]
    public void The_windows_and_mempools_for_a_load_that_fills_the_fastest_NIC_are_in_the_drawn_range()
    {
        long window = (long)(Prices.Nics[^1].Bandwidth.BytesPerSecond * SearchConstants.WindowSeconds);

        AssertInRange([("network.window", $"{window}B"), ("batching.window", $"{window}B"), ("mempool.maxBytes", $"{4 * window}B"),
            ("consensus.maxUncommittedBytes", $"{4 * window}B")]);
    }

    private static void AssertInRange(IEnumerable<(string Key, string Value)> planned) =>
        Assert.Equal([], planned.Distinct().Where(p => !IsInRange(p.Value, [.. Drawn.Value[p.Key]])));

    private static bool IsInRange(string value, string[] drawn) => drawn.Contains(value, StringComparer.Ordinal)
        || (Number(value) is { } number && drawn.Any(d => Number(d) <= number) && drawn.Any(d => Number(d) >= number));

    private static Design DesignOf(ScenarioReading reading) => new(reading.Experiment!, reading.ContainerGroups);

    private static IEnumerable<(string Key, string Value)> ValuesOf(Design design) =>
        DesignKey.AllOf(design).Select(key => (PlanRules.WithoutIndexes(key.Path), key.Text(design)));

    /// <summary>The number of a value in the base unit; null for a word.</summary>
    private static double? Number(string value)
    {
        string digits = string.Concat(value.TakeWhile(c => char.IsAsciiDigit(c) || c == '.'));
        return digits.Length == 0 ? null : double.Parse(digits, CultureInfo.InvariantCulture) * Units[value[digits.Length..]];
    }
}
