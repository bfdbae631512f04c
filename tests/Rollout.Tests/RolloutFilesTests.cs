using System.Text.Json;
using System.Text.RegularExpressions;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests;

public sealed partial class RolloutFilesTests
{
    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void The_same_scenario_gives_the_same_files_with_Unix_line_ends(string deployment)
    {
        SampleRollout first = SampleRollout.Of(deployment), second = SampleRollout.Of(deployment);

        Assert.Equal(first.Files, second.Files);
        Assert.All(first.Files.Values, text => Assert.DoesNotContain('\r', text));
        Assert.All(first.Files.Values, text => Assert.EndsWith("\n", text, StringComparison.Ordinal));
    }

    [Fact]
    public void Only_the_files_of_the_secret_contain_it_and_ports_are_published_on_loopback_only()
    {
        var rollout = SampleRollout.Of("option-b-one-host");

        Assert.Equal([".env", "cluster.secret"], rollout.Files
            .Where(f => f.Value.Contains(SampleRollout.Secret, StringComparison.Ordinal)).Select(f => f.Key).Order(StringComparer.Ordinal));
        Assert.All(SampleRollout.Of("option-b").Files, f => Assert.DoesNotMatch("(?i)passw|token|api[_-]?key", f.Value));
        Assert.All(PublishedPorts().Matches(rollout.Files["docker-compose.yml"]),
            m => Assert.StartsWith("127.0.0.1:", m.Groups["address"].Value, StringComparison.Ordinal));
    }

    [Fact]
    public void The_manifest_lists_every_file_and_node()
    {
        var rollout = SampleRollout.Of("option-b");
        JsonElement manifest = JsonDocument.Parse(rollout.Files[RolloutManifest.Path]).RootElement;

        Assert.Equal(rollout.Files.Keys.Where(f => f != RolloutManifest.Path).Order(StringComparer.Ordinal),
            manifest.GetProperty("files").EnumerateArray().Select(f => f.GetString()));
        Assert.Equal(rollout.Experiment.Deployment.Containers.SelectMany(c => c.Nodes).Select(n => n.ToString()),
            manifest.GetProperty("nodes").EnumerateArray().Select(n => n.GetProperty("id").GetString()));
    }

    [Fact]
    public void The_example_of_the_guide_drives_all_admitting_nodes()
    {
        var rollout = SampleRollout.Of("option-b");
        string targets = rollout.Files["README.md"].Split("--target ")[1].Split('\n')[0];

        Assert.Equal(Enumerable.Range(1, 16).Select(k => $"business-{k}"), targets.Split(',').Select(t => t.Split('=')[0]));
    }

    [Fact]
    public void The_guide_warns_about_an_overcommitted_host()
    {
        Assert.Contains("h1: the containers may use 128 cores, 8.5 times the 15 that are available.",
            SampleRollout.Of("option-b-one-host").Files["README.md"], StringComparison.Ordinal);
        Assert.DoesNotContain("Warning", SampleRollout.Of("option-b").Files["README.md"], StringComparison.Ordinal);
    }

    [Fact]
    public void Scenario_text_cannot_change_the_structure_of_the_guide()
    {
        string guide = SampleRollout.Of("option-b").Files["README.md"];

        Assert.Contains("a \"description\" with $HOME, \\| and &lt;b&gt;\n", guide, StringComparison.Ordinal);
    }

    [GeneratedRegex("(?m)^      - \"(?<address>[0-9.:]+)\"$", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex PublishedPorts();
}
