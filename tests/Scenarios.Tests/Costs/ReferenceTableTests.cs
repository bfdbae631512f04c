using Aurigraph.Scenarios.Costs;
using Aurigraph.Tests.Support;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Costs;

public sealed class ReferenceTableTests
{
    private static readonly CostTableContent Reference = CostTableFile.Reference;

    [Fact]
    public void A_table_of_this_release_describes_its_node() =>
        Assert.Contains(ProgramRelease.Version, ReferenceTables.ReleasesWithSameCosts, StringComparer.Ordinal);

    [Fact]
    public void The_default_table_is_known_by_its_origin() =>
        Assert.Equal(ReferenceTables.OriginOfDefault, (Reference.Version, Reference.Machine));

    [Fact]
    public void The_table_keeps_the_values_on_which_the_factors_of_users_rest() =>
        Assert.Equal(Read("reference-0.4.0").Costs, Reference.Costs);

    [Fact]
    public void The_measured_table_is_the_calibration_that_was_validated()
    {
        CostTableContent validated = Read(Path.Combine(RepositoryFolder.Root, "scenarios", "validation", "live", "costs.yaml"));
        CostTableContent measured = Read(ReferenceTables.Measured);

        // No design of that validation has records.
        Assert.Equal(validated.Costs, measured.Costs.Where(cost => cost.Key != "storeMergePerRecordByte"));
        Assert.Equal(validated.MachineSpeed, measured.MachineSpeed);
        Assert.Contains(measured.Version!, ReferenceTables.ReleasesWithSameCosts, StringComparer.Ordinal);
    }

    [Fact]
    public void The_table_of_the_Skylake_marks_every_cost_that_differs_from_its_measurement_as_converted()
    {
        string[] LinesOf(string table) => Catalog.BuiltIn.Find("costs", table)!.Split('\n');
        IEnumerable<string> changed = LinesOf("skylake-2ghz").Except(LinesOf("skylake-2ghz-0.5.0"))
            .Where(line => line is not ['#', ..] && line.Split(':')[0] is not ("name" or "version"));

        Assert.All(changed, line => Assert.Contains("converted: ", line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("epyc-milan", true)]
    [InlineData("skylake-2ghz", true)]
    [InlineData("skylake-2ghz-ssd", true)]
    [InlineData("unknown-disk", false)]
    public void Factors_of_a_quick_calibration_get_a_warning_on_another_table(string table, bool warns)
    {
        ScenarioReading reading =
            ScenarioReader.Read("quickstart", [$"costs={table}", "machine={coreSpeed: 0.8, cryptoSpeed: 0.9, uncertainty: 10%}"]);

        Assert.Equal(warns, reading.Warnings.Any(warning => warning.Code is "costs.factors-of-reference"));
    }

    private static CostTableContent Read(string table)
    {
        Assert.True(CostTableFile.TryRead(table, out CostTableContent? content, out _));
        return content;
    }
}
