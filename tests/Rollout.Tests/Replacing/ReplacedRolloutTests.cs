using Aurigraph.Rollout.Replacing;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Replacing;

public sealed class ReplacedRolloutTests : IDisposable
{
    private readonly DirectoryInfo _output = Directory.CreateTempSubdirectory("aurigraph-replaced-");
    private readonly string _folder;

    public ReplacedRolloutTests() => _folder = SampleRollout.Read(TwoHosts.Text).WriteTo(Path.Combine(_output.FullName, "two-rollout"));

    public void Dispose() => _output.Delete(recursive: true);

    [Theory]
    [InlineData("nodes: 2", "nodes: 1", "drops 1 node: business-2.")]
    [InlineData("1GB, host: b", "1GB, host: a", "moves 1 node: validator-3 from b to a.")]
    [InlineData("localhost", "127.0.0.9", "validator-3 from localhost to 127.0.0.9.")]
    [InlineData("localhost", "localhost, dataPath: /mnt/data", "validator-3 from the default folder to /mnt/data.")]
    [InlineData("nodes: 2", "count: 2", "business-2 from business-container-1 to business-container-2.")]
    [InlineData("validator, cores: 1", "validator, count: 2, cores: 1", "changes the ports of 2 nodes: business-1, business-2.")]
    public void Nodes_that_are_dropped_or_moved_are_named_and_the_old_scenario_is_kept(string old, string changed, string warning)
    {
        IReadOnlyList<string> warnings = Review(TwoHosts.With(old, changed));

        Assert.Contains(warning, warnings[0], StringComparison.Ordinal);
        Assert.EndsWith($"{_folder}-replaced-1.yaml", warnings[1], StringComparison.Ordinal);
        Assert.Empty(Review(File.ReadAllText($"{_folder}-replaced-1.yaml")));
    }

    [Theory]
    [InlineData("memory: 2GB", "memory: 3GB")]
    [InlineData("nodes: 2", "nodes: 3")]
    public void Other_limits_and_further_nodes_need_no_warning(string old, string changed)
    {
        Assert.Empty(Review(TwoHosts.With(old, changed)));
        Assert.Empty(_output.GetFiles());
    }

    [Theory]
    [InlineData("aurigraph-rollout.json", "{ \"nodes\": [ {")]
    [InlineData("aurigraph-rollout.json", "{ \"nodes\": [ 7 ] }")]
    [InlineData("docker-compose.yml", "")]
    public void A_damaged_rollout_is_not_taken_for_an_equal_one(string file, string text)
    {
        File.WriteAllText(Path.Combine(_folder, file), text);

        Assert.EndsWith($"{file} is missing or damaged.", Review(TwoHosts.Text)[0], StringComparison.Ordinal);
    }

    private IReadOnlyList<string> Review(string scenario) =>
        ReplacedRollout.Review(_folder, [.. SampleRollout.Read(scenario).Files.Select(file => new RolloutFile(file.Key, file.Value))]);
}
