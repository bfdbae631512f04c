using Aurigraph.Testbed.Processes;

namespace Aurigraph.Testbed.Tests.Sessions;

public sealed class ThisProgramTests
{
    private static readonly string Empty = Path.Combine(Path.GetTempPath(), "no-such-folder");

    [Fact]
    public void A_renamed_single_file_starts_its_nodes_without_an_assembly() =>
        Assert.Empty(ThisProgram.CommandFor("/opt/aurigraph-sim-linux-x64", Empty).Arguments);

    [Fact]
    public void An_installed_tool_starts_its_nodes_with_the_command_that_started_it()
    {
        ProgramCommand command = ThisProgram.CommandFor("/home/me/.dotnet/tools/aurigraph-sim", Empty);

        Assert.Equal("/home/me/.dotnet/tools/aurigraph-sim", command.Executable);
        Assert.Empty(command.Arguments);
    }

    [Fact]
    public void A_program_started_by_the_runtime_starts_its_nodes_with_the_runtime()
    {
        ProgramCommand command = ThisProgram.CommandFor("/usr/share/dotnet/dotnet", Empty);

        Assert.Equal("/usr/share/dotnet/dotnet", command.Executable);
        Assert.Equal([Path.Combine(Empty, "aurigraph-sim.dll")], command.Arguments);
    }
}
