namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Tests with live nodes run one after another, beside other tests. <see cref="FaultsTests"/> take as long as all of them, and
/// are a second lane. More clusters at once would starve each other.</summary>
[CollectionDefinition(Name)]
public static class LiveCollection
{
    public const string Name = "live nodes";
}
