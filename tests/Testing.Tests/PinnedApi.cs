using System.Reflection;

namespace Aurigraph.Sim.Testing.Tests;

/// <summary>Compares a package with the list of its promised members. <c>AURIGRAPH_APPROVE=1</c> records the list
/// again.</summary>
internal static class PinnedApi
{
    public static void Check(Assembly package, string list)
    {
        string[] offered = [.. ApiSurface.Of(package)];
        string path = RepositoryFolder.PathOf(list);
        string[] pinned = File.ReadAllLines(path);

        string[] gone = [.. pinned.Except(offered)], added = [.. offered.Except(pinned)];
        if (Approval.IsRequested)
            File.WriteAllText(path, string.Concat(offered.Distinct().Order(StringComparer.Ordinal).Select(entry => entry + "\n")));

        Assert.True(gone.Length == 0 || Approval.IsRequested,
            $"Users rely on these entries of {list}, but the package no longer has them. Put them back, or give the changelog "
            + $"an upgrade step and run this test with AURIGRAPH_APPROVE=1:\n{string.Join('\n', gone)}");
        Assert.True(added.Length == 0 || Approval.IsRequested,
            $"These are not in {list}. To promise them, run this test with AURIGRAPH_APPROVE=1:\n{string.Join('\n', added)}");
    }
}
