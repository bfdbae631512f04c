using Aurigraph.Testbed.Processes;

namespace Aurigraph.Testbed.Tests.Processes;

public sealed class MachineCodeTests : IDisposable
{
    private readonly DirectoryInfo _program = Directory.CreateTempSubdirectory("aurigraph-program-");
    private readonly List<string> _said = [];

    public void Dispose() => _program.Delete(recursive: true);

    [Fact]
    public void A_program_that_was_not_offered_precompiling_is_left_alone()
    {
        MachineCode.Ensure(_program.FullName, _said.Add, CancellationToken.None);

        Assert.Empty(_said);
        Assert.Empty(_program.EnumerateFileSystemInfos());
    }

    [Fact]
    public void A_build_that_cannot_start_is_reported_and_stops_nothing()
    {
        string missing = Path.Combine(_program.FullName, "no-dotnet");
        File.WriteAllLines(Path.Combine(_program.FullName, MachineCode.OfferName), [missing, Path.Combine(_program.FullName, "a.csproj")]);

        MachineCode.Ensure(_program.FullName, _said.Add, CancellationToken.None);

        Assert.StartsWith("The program could not be precompiled", _said[^1], StringComparison.Ordinal);
        Assert.Contains(missing, _said[^1], StringComparison.Ordinal);
    }
}
