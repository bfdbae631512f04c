using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Live.Nodes;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Releases;

public sealed class KeptVerdictTests
{
    [Theory]
    [InlineData("cbf01661/cluster")]
    [InlineData("5d65203d/cluster")]
    [InlineData("5d65203d/upgraded")]
    [InlineData("32976a76/cluster")]
    [InlineData("32976a76/whole")]
    [InlineData("83907880/cluster")]
    [InlineData("83907880/whole")]
    [InlineData("83907880/upgraded")]
    [InlineData("7cd25d2c/cluster")]
    [InlineData("7cd25d2c/whole")]
    [InlineData("7cd25d2c/upgraded")]
    [InlineData("f3485a82/cluster")]
    [InlineData("f3485a82/whole")]
    [InlineData("f3485a82/upgraded")]
    [InlineData("f3485a82/records")]
    [InlineData("19a29868/cluster")]
    [InlineData("19a29868/whole")]
    [InlineData("19a29868/upgraded")]
    [InlineData("19a29868/records")]
    [InlineData("19a29868/amended")]
    [InlineData("19a29868/held")]
    public async Task The_folders_of_a_release_are_intact_until_the_archive_is_lost(string name)
    {
        await using RunningNodes nodes = KeptCluster.Unpack(name);
        var slim = NodeId.Slim(1);
        Assert.All(nodes.Experiment.Deployment.AllNodes, node => Assert.Empty(Verify(node).Damage));

        Directory.Delete(Path.Combine(nodes.FolderOf(slim), "archive"), recursive: true);

        Assert.StartsWith("the archive has a gap: it lacks entries 1 to ", Assert.Single(Verify(slim).Damage).Problem.What);

        FolderVerdict Verify(NodeId node) => NodeVerification.Run(nodes.Experiment, node, nodes.FolderOf(node));
    }
}
