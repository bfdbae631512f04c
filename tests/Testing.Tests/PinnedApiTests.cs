namespace Aurigraph.Sim.Testing.Tests;

/// <summary>The package has everything that api.txt lists. <c>AURIGRAPH_APPROVE=1</c> adds entries, and never removes one.</summary>
public sealed class PinnedApiTests
{
    private const string List = "tests/Testing.Tests/api.txt";

    [Fact]
    public void The_package_has_what_is_pinned_and_all_of_it_is_pinned()
    {
        string[] offered = [.. ApiSurface.Of(typeof(Scenario).Assembly)];
        string path = PathAbove(new DirectoryInfo(AppContext.BaseDirectory));
        string[] pinned = File.ReadAllLines(path);
        bool isApproving = Environment.GetEnvironmentVariable("AURIGRAPH_APPROVE") == "1";

        string[] gone = [.. pinned.Except(offered)], added = [.. offered.Except(pinned)];
        if (isApproving)
            File.WriteAllText(path, string.Concat(pinned.Concat(added).Order(StringComparer.Ordinal).Select(entry => entry + "\n")));

        Assert.True(gone.Length == 0,
            $"Users rely on these entries of {List}, but the package no longer has them. Put them back:\n{string.Join('\n', gone)}");
        Assert.True(added.Length == 0 || isApproving,
            $"These are not in {List}. To promise them, run this test with AURIGRAPH_APPROVE=1:\n{string.Join('\n', added)}");
    }

    private static string PathAbove(DirectoryInfo? folder) => folder is null ? throw new FileNotFoundException($"{List} was not found.")
        : Path.Combine(folder.FullName, List) is var path && File.Exists(path) ? path : PathAbove(folder.Parent);
}
