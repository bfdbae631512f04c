namespace Aurigraph.Reports.Tests.Model;

/// <summary>Compares text with its approved file. <c>AURIGRAPH_APPROVE=1</c> writes the file instead; read the difference.</summary>
internal static class Snapshot
{
    public static void Matches(string name, string actual)
    {
        string path = RepositoryFolder.PathOf($"tests/Reports.Tests/Model/Approved/{name}.txt");
        if (Approval.IsRequested)
            File.WriteAllText(path, actual);
        Assert.Equal(File.ReadAllText(path), actual, ignoreLineEndingDifferences: true);
    }
}
