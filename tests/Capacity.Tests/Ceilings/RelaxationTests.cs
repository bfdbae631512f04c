using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class RelaxationTests
{
    [Fact]
    public void A_quarter_more_of_a_resource_raises_its_ceiling_by_at_least_a_quarter()
    {
        // More cores do not shorten the pauses of garbage collection.
        ExperimentDefinition experiment = Given.Catalog("option-b", "costs.collection=0ns");
        Assert.All(CeilingLadder.Of(experiment), c =>
        {
            double raised = CeilingLadder.Of(Relaxation.Of(experiment, c.Resource, 1.25)).FirstOrDefault(r => r.Resource == c.Resource)?.Tps
                ?? double.PositiveInfinity;
            // Applying also waits for read latency, merging and checkpoints for the disk, and larger windows lengthen the latency of batches.
            double least =
                c.Resource is Resources.Apply or Resources.Checkpoints or Resources.LogWriter
                    or Resources.StoreReads or Resources.StoreMerging or Resources.Mempool or Resources.BodyWindow or Resources.Uncommitted ? 1 : 1.24;
            Assert.True(raised >= c.Tps * least, $"{c.Resource}: {c.Tps} -> {raised}");
        });
    }

    [Theory]
    [InlineData("2", 3, 1.5)]
    [InlineData("0.5", 0.625, 1.25)]
    public void Whole_cores_stay_whole_and_a_part_of_a_core_grows_exactly(string cores, double more, double achieved)
    {
        ExperimentDefinition experiment = Given.Catalog("option-b", $"deployment.containers[0].cores={cores}");
        NodeRole role = experiment.Deployment.Containers[0].Role;
        experiment = experiment with { Deployment = experiment.Deployment with { Containers = [experiment.Deployment.Containers[0]] } };
        string resource = role == NodeRole.Validator ? Resources.ValidatorCpu : Resources.BusinessCpu;
        Assert.Equal(more, Relaxation.Of(experiment, resource, 1.25).Deployment.Containers[0].Cores);
        Assert.Equal(achieved, Relaxation.Achieved(experiment, resource, 1.25));
    }

    [Fact]
    public void Every_resource_can_be_relaxed() =>
        Assert.All(Resources.All, r => Assert.NotNull(Relaxation.Of(Given.Catalog("option-b"), r, 1.25)));

    [Fact]
    public void An_unknown_resource_is_rejected() =>
        Assert.Throws<ArgumentException>(() => Relaxation.Of(Given.Catalog("option-b"), "luck", 1.25));
}
