using System.CommandLine;
using System.CommandLine.Invocation;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>--version</c>: prints name, version and commit on one line, and a user's application on a second.</summary>
internal sealed class PrintVersion : SynchronousCommandLineAction
{
    /// <inheritdoc/>
    public override int Invoke(ParseResult parseResult)
    {
        parseResult.InvocationConfiguration.Output.WriteLine($"aurigraph-sim {ProgramRelease.Text}");
        if (HostedApplication.Current?.Code is { } application)
            parseResult.InvocationConfiguration.Output.WriteLine($"application {application.Name} version {application.Version}");
        return ExitCode.Done;
    }
}
