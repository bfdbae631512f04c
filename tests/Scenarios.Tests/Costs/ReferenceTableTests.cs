using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Tests.Support;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Costs;

/// <summary>If one of these fails, renew the table with .ci/reference-costs.</summary>
public sealed class ReferenceTableTests
{
    private static readonly CostTableContent Reference = CostTableFile.Reference;

    [Fact]
    public void The_table_describes_the_node_of_this_release() => Assert.All([ProgramRelease.Version, Reference.Version!],
        release => Assert.Contains(release, ReferenceTables.ReleasesWithSameCosts, StringComparer.Ordinal));

    [Fact]
    public void Every_fitted_cost_of_the_node_comes_from_the_one_calibration_that_was_validated()
    {
        string file = Path.Combine(RepositoryFolder.Root, "scenarios", "validation", "holdout", "costs.yaml");
        Assert.True(CostTableFile.TryRead(file, out CostTableContent? calibration, out _));
        var measured = calibration.Costs.ToDictionary(cost => cost.Key, cost => cost.Value);

        Assert.All(NodeCostKey.All.Where(key => key.Prior is not null && key.Payer != CostPayer.HostSystem), key =>
        {
            CostStatement stated = Reference.Costs.Single(cost => cost.Key == key.Name);
            // Tables have three digits.
            Assert.Equal(measured[key.Name] * FactorIn(stated.Source), stated.Value, tolerance: 0.005 * stated.Value);
        });
    }

    private static double FactorIn(string? source) =>
        source?.Split("; times ") is [_, var rest] ? double.Parse(rest.Split(' ')[0], CultureInfo.InvariantCulture) : 1;
}
