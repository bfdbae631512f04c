using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Metastability;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>metastability FILE</c>: finds disturbances after which retries keep a network overloaded.</summary>
internal static class MetastabilityCommand
{
    private const string Description =
        "Finds outages after which client retries keep a network overloaded, and settings that prevent this overload.";

    private static readonly Duration Standard = Duration.FromSeconds(10);

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<string[]> set = CommonArguments.Set();
        var longest = new Option<string>("--longest") { Description = "Longest disturbance to try. Default: 10s.", HelpName = "TIME" };
        var within = new Option<string>("--within")
        {
            Description = "Time after the disturbance in which the network must work again. Default: 10s.",
            HelpName = "TIME",
        };
        var json = new Option<bool>("--json") { Description = "Prints the result as JSON." };
        var command = new Command("metastability", Description) { file, set, longest, within, json };
        command.Validators.Add(parsed =>
        {
            foreach (string error in Read(parsed, longest, within).Errors)
                parsed.AddError(error);
        });
        command.SetAction(parsed =>
        {
            (Duration upTo, Duration after, _) = Read(parsed.CommandResult, longest, within);
            return Run(parsed.GetValue(file)!, parsed.GetValue(set) ?? [], upTo, after, parsed.GetValue(json));
        });
        return command;
    }

    private static (Duration Longest, Duration Within, IReadOnlyList<string> Errors) Read(
        System.CommandLine.Parsing.CommandResult command, Option<string> longest, Option<string> within)
    {
        var reading = new ArgumentReading(command);
        reading.RefuseRepetition([longest, within]);
        (Duration upTo, Duration after) = (reading.Time(longest, Standard), reading.Time(within, Standard));
        if (upTo < Duration.FromSeconds(1) && !reading.IsInvalid(longest))
            reading.Add(longest, "at least 1s was expected");
        return (upTo, after, reading.Errors);
    }

    private static int Run(string file, IReadOnlyList<string> overrides, Duration longest, Duration within, bool json)
    {
        if (ScenarioLoading.LoadAtFullSpeed(file, overrides) is not { } scenario)
            return ExitCode.Usage;
        ExperimentDefinition experiment = scenario.Experiment;
        if (experiment.Workload.Retry?.Timeout is null)
        {
            return Terminal.Refuse($"{file}: workload.retry: clients wait for ever, so they cause no overload; " +
                "add `retry: { after: 100ms, max: 3, timeout: 1s }` as your clients do");
        }
        using var interrupt = new Interrupt();
        try
        {
            MetastabilityResult result;
            using (IProgressTask task = new ProgressDisplay().Begin(experiment.Name))
            {
                result = new MetastabilityStudy(experiment, longest, within, Environment.ProcessorCount)
                    .RunAsync(share => task.Show(share, "of the simulations"), interrupt.Token).GetAwaiter().GetResult();
            }
            if (json)
                Console.Out.Write(MetastabilityDocument.Text(experiment, result));
            else
                Terminal.Print(MetastabilityReport.Of(experiment, result));
            return result.IsSafe ? ExitCode.Done : ExitCode.Failed;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; an incomplete study is not printed.");
            return ExitCode.Cancelled;
        }
    }
}
