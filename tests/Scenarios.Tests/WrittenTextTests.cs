using Aurigraph.Scenarios.Capsules;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Tests;

/// <summary>Users' text stays within its comment or value in the YAML that the program writes.</summary>
public sealed class WrittenTextTests
{
    public static TheoryData<int> Characters => [0, '\n', '\r', '\t', 0x1b, 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0xffff];

    [Theory]
    [MemberData(nameof(Characters))]
    public void A_cost_table_keeps_its_comment_and_its_values(int character)
    {
        using TemporaryFolder folder = new();
        string text = $"c{(char)character}name: other #";
        string path = folder.Write("mine.yaml", CostTableFile.Text(CostTableFile.Reference with { Name = "mine", Machine = text }, text));

        Assert.True(CostTableFile.TryRead(path, out CostTableContent? again, out _));
        Assert.Equal(("mine", text), (again.Name, again.Machine));
        Assert.Equal("# c name: other #", File.ReadLines(path).First());
    }

    [Theory]
    [MemberData(nameof(Characters))]
    public void A_capsule_keeps_its_comment(int character)
    {
        string capsule = Capsule.Seal(ScenarioReader.Read("quickstart").OwnYaml, "agreement", $"c{(char)character}name: other");

        Assert.StartsWith("# c name: other\n", capsule, StringComparison.Ordinal);
        Assert.Equal("quickstart", ScenarioReader.ReadText(capsule, "capsule.yaml").Experiment!.Name);
    }

    [Theory]
    [InlineData("measured, twice", "measured, twice")]
    [InlineData("see [1] or {2}", "see [1] or {2}")]
    [InlineData("one\n\n      two", "one\ntwo")]
    [InlineData("|\n      one", "one\n")]
    public void A_value_without_quotes_survives_when_its_group_is_written_on_one_line(string written, string meant)
    {
        string again = SourceText.Write(Tree($"list:\n  - source: {written}\n    other: 1\n"));

        var item = (MappingNode)((SequenceNode)Tree(again).Find("list")!).Items[0];
        Assert.Equal([meant, "1"], item.Entries.Select(e => ((ScalarNode)e.Value).Text));
    }

    private static MappingNode Tree(string text) => (MappingNode)YamlTree.Load(text, new SourceFile("a.yaml", null), new ScenarioErrors())!;
}
