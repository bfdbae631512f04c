using System.CommandLine;
using System.CommandLine.Invocation;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>--version</c>: prints name, version and commit on one line.</summary>
internal sealed class PrintVersion : SynchronousCommandLineAction
{
    /// <inheritdoc/>
    public override int Invoke(ParseResult parseResult)
    {
        parseResult.InvocationConfiguration.Output.WriteLine($"aurigraph-sim {ProgramRelease.Text}");
        return ExitCode.Done;
    }
}
