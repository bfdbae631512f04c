using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Tests.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Planning;

public sealed class ToleranceTests
{
    [Theory]
    [InlineData("option-b", LossUnit.Node, 9)]
    [InlineData("option-b", LossUnit.Container, 1)]
    [InlineData("option-b", LossUnit.Host, 1)]
    [InlineData("option-b-one-host", LossUnit.Host, 0)]
    public void The_largest_units_fail_first(string scenario, LossUnit unit, int losses) =>
        Assert.Equal(losses, Tolerance.OfQuorum(Given.Catalog(scenario), unit));

    [Theory]
    [InlineData("count: 3", "count: 1, nodes: 4", "business-container-1 is the only container that admits transactions")]
    [InlineData("count: 2, nodes: 3", "count: 2", "the validators have no quorum without validator-container-1")]
    [InlineData("count: 3", "count: 2", null)]
    public void A_single_point_of_failure_is_named(string validators, string business, string? point)
    {
        ExperimentDefinition experiment = Given.Experiment($$"""
            deployment:
              containers:
                - { role: validator, {{validators}}, cores: 2, memory: 2GB }
                - { role: business, {{business}}, cores: 2, memory: 2GB }
                - { role: slim, cores: 2, memory: 2GB }
            """);
        Assert.Equal(point, Tolerance.SinglePoint(experiment, LossUnit.Container));
    }
}
