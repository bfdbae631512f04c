using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests;

public sealed class RunFolderTests : IDisposable
{
    private readonly string _parent = Directory.CreateTempSubdirectory("run-").FullName;
    private readonly RunFolder _folder;

    public RunFolderTests()
    {
        _folder = new RunFolder(Path.Combine(_parent, "run"));
        foreach (NodeId node in new[] { NodeId.Validator(1), NodeId.Validator(10) })
        {
            Directory.CreateDirectory(_folder.DataOf(node));
            File.WriteAllText(_folder.LogOf(node.ToString()), "");
        }
    }

    public void Dispose() => Directory.Delete(_parent, recursive: true);

    [Fact]
    public void A_failure_leaves_only_the_log_that_its_message_names()
    {
        string log = _folder.LogOf("validator-10");

        _folder.Clear(new LiveRunException("see the log") { Evidence = [log] });

        Assert.Equal([Path.GetDirectoryName(log)!, log], Directory.GetFileSystemEntries(_folder.Root, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public void Any_other_ending_leaves_nothing()
    {
        _folder.Clear(new OperationCanceledException());

        Assert.Empty(Directory.GetFileSystemEntries(_parent));
    }
}
