using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;

namespace Aurigraph.PlantedFaults.Tests;

public sealed class FindingTableTests
{
    [Fact]
    public void The_table_has_a_row_for_every_fault_and_no_other() => Assert.Equal(FaultHunt.All.Select(m => m.Name), FindingTable.Names());

    [Fact]
    public void Fault_names_are_unique() => Assert.Distinct(FaultHunt.All.Select(m => m.Name));

    [Fact]
    public void Every_fault_still_matches_its_source_text() => Assert.All(FaultHunt.All, mutant =>
    {
        foreach (IGrouping<string, Edit> edits in mutant.Edits.GroupBy(e => $"{e.Project ?? mutant.Project}/{e.File}"))
        {
            string source = File.ReadAllText(RepositoryFolder.PathOf(edits.Key)).ReplaceLineEndings("\n");
            Assert.NotEqual(source, MutableProject.Edited(source, mutant, edits));
        }
    });

    [Theory]
    [InlineData("_log.Never(", "does not contain `_log.Never(`")]
    [InlineData("_messages.Add(", "contains `_messages.Add(` more than once")]
    [InlineData("private void HandleAppend(AppendRequest append)", "it does not compile")]
    [Trait("Category", "slow")]
    public void An_outdated_fault_is_reported(string find, string why)
    {
        var mutant = new Mutant("an old one", "engine/Protocol/Consensus", new Edit("Raft/HyperRaft.Following.cs", find, "?"));
        InvalidOperationException thrown =
            Assert.Throws<InvalidOperationException>(() => new MutantCompiler("engine/Protocol/Consensus").Compile(mutant));
        Assert.Contains($"The mutant \"an old one\" is outdated: ", thrown.Message, StringComparison.Ordinal);
        Assert.Contains(why, thrown.Message, StringComparison.Ordinal);
    }
}
