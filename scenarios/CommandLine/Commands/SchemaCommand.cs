using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>schema</c>: prints the JSON Schema of scenario files.</summary>
internal static class SchemaCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var command = new Command("schema", "Prints the JSON Schema of scenario files, for editors.")
        {
            CommonArguments.Json("Has no effect: the schema is JSON."),
        };
        command.SetAction(_ =>
        {
            Console.Out.Write(ScenarioSchema.Generate());
            return ExitCode.Done;
        });
        return command;
    }
}
