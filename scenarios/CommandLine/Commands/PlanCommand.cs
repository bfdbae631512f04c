using System.CommandLine;
using Aurigraph.Capacity.Planning;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Studies.Planning;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>plan FILE</c>: finds the cheapest change that reaches a target, or the law that forbids it.</summary>
internal static class PlanCommand
{
    private const string Description = """
        Finds the cheapest change that reaches a target, or says why none can.
        Considers cores, memory, NICs, disks, admitting containers and free settings.

        Exit codes: 0 already met or reachable, 2 wrong file or target, 3 forbidden by a law or not confirmed by simulation.
        """;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        var target = new Option<string>("--target")
        {
            Description = "A rate and conditions that must hold at it, for example \"1M/s, finality.p95 < 200ms\".",
            HelpName = "TARGET",
            Required = true,
        };
        target.Validators.Add(given =>
        {
            if (given.Tokens.Count != 1)
                return;
            TargetReading.Read(given.Tokens[0].Value, out IReadOnlyList<string> faults);
            foreach (string error in faults)
                given.AddError($"--target: {error}.");
        });
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        var json = new Option<bool>("--json") { Description = "Prints only the plan, as JSON, to standard output." };
        var verify = new Option<bool>("--verify") { Description = "Simulates the plan at the target rate. This is the default." };
        var closedForm = new Option<bool>("--no-verify") { Description = "Only calculates the plan, without a simulation." };
        var command = new Command("plan", Description) { file, target, set, seed, json, verify, closedForm };
        command.Validators.Add(parsed =>
        {
            if (parsed.GetValue(verify) && parsed.GetValue(closedForm))
                parsed.AddError("--verify and --no-verify exclude each other.");
        });
        command.SetAction(parsed => Run(parsed.GetValue(file)!, parsed.GetValue(target)!,
            CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)),
            parsed.GetValue(json), !parsed.GetValue(closedForm)));
        return command;
    }

    private static int Run(string file, string text, IReadOnlyList<string> overrides, bool json, bool simulates)
    {
        if (ScenarioLoading.LoadAtFullSpeed(file, overrides) is not { } scenario
            || TargetReading.Read(text, out _) is not { } target)
            return ExitCode.Usage;
        using var interrupt = new Interrupt();
        try
        {
            var plans = new PlanStudy(scenario, target);
            Plan plan = plans.Find();
            IReadOnlyList<VerifiedPlan>? tried = simulates
                ? new PlanVerification(plans, target, new ProgressDisplay(), interrupt.Token).Run(plan) : null;
            if (json)
                Console.Out.Write(PlanDocument.Text(scenario.Experiment.Name, text, plan, tried));
            else
                Terminal.Print(PlanText.Lines(scenario.Experiment.Name, text, plan, tried));
            return plan.Outcome == PlanOutcome.Forbidden || tried is [.., { IsConfirmed: false }] ? ExitCode.Failed : ExitCode.Done;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; an incomplete plan is not printed.");
            return ExitCode.Cancelled;
        }
    }
}
