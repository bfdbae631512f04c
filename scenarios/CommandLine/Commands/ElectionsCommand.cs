using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Simulation.Elections;
using Aurigraph.Studies.Elections;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>elections</c>: measures how long a group has no leader after a crash, and recommends election timeouts.</summary>
internal static class ElectionsCommand
{
    private const string Description = "Measures how long a group has no leader after a crash, " +
        "and recommends election timeouts for its network.";

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var arguments = new ElectionArguments();
        var command = new Command("elections", Description);
        foreach (Option option in arguments.All)
            command.Options.Add(option);
        command.Validators.Add(parsed =>
        {
            foreach (string error in arguments.Read(parsed, out _))
                parsed.AddError(error);
        });
        command.SetAction(parsed =>
        {
            arguments.Read(parsed.CommandResult, out ElectionSettings settings);
            return Run(settings, parsed.GetValue(arguments.Json));
        });
        return command;
    }

    private static int Run(ElectionSettings settings, bool json)
    {
        using var interrupt = new Interrupt();
        try
        {
            ElectionDistribution times = ElectionStudy.Run(settings, interrupt.Token);
            var advice = TimeoutAdvice.For(settings, interrupt.Token);
            if (json)
                Console.Out.Write(ElectionDocument.Text(settings, times, advice));
            else
                Terminal.Print(ElectionReport.Of(settings, times, advice));
            return ExitCode.Done;
        }
        catch (NoLeaderException nobody)
        {
            return Terminal.Refuse($"aurigraph-sim: {nobody.Message}.");
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; an incomplete study is not printed.");
            return ExitCode.Cancelled;
        }
    }
}
