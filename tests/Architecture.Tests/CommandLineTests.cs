namespace Aurigraph.Architecture.Tests;

public sealed class CommandLineTests
{
    private const int LinesPerCommandMax = 155;

    /// <summary>What takes more than options, calls and output belongs to a project of the engine.</summary>
    [Fact]
    public void The_command_only_composes()
    {
        IReadOnlyList<string> files = RepositoryFolder.Files("scenarios/CommandLine", "*.cs");
        int commands = RepositoryFolder.Files("scenarios/CommandLine/Commands", "*Command.cs").Count;

        Assert.InRange(files.Sum(f => File.ReadLines(RepositoryFolder.PathOf(f)).Count()), 1, commands * LinesPerCommandMax);
    }
}
