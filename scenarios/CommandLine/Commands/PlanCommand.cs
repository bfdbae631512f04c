using System.CommandLine;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Planning;
using Aurigraph.Runs;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>plan FILE</c>: finds designs that reach a target, or the limit that is left when everything is bought.</summary>
internal static class PlanCommand
{
    private const string Description = """
        Recommends hardware for a target load, with a safety margin and the full bill, and confirms the design by simulation.
        Without --machines, it also finds the smallest change, the cheapest design, and the design with the most headroom.

        Exit code 0 means that the target is already met or can be reached, and 2 that the file or the target is invalid.
        Exit code 3 means that no design reaches the target, that simulations confirm none, or that none lasts for --horizon.
        With --machines, exit code 3 means that no design qualifies as a recommendation, and 2 that no machine is large enough.
        """;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        var command = new Command("plan", Description) { file, set, seed };
        var arguments = new PlanArguments(command);
        var jobs = new JobOptions(command);
        command.SetAction(parsed =>
            ScenarioLoading.LoadAtFullSpeed(parsed.GetValue(file)!, CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)))
                is { } scenario && arguments.Read(parsed, scenario) is { } request
                ? Run(scenario, request, jobs.Read(parsed, request.Folder ?? "results")) : ExitCode.Usage);
        return command;
    }

    private static int Run(LoadedScenario scenario, PlanRequest request, JobPlace place)
    {
        using var interrupt = new Interrupt();
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(interrupt.Token);
        deadline.CancelAfter(TimeSpan.FromSeconds(request.TimeLimit.Seconds));
        PlanRules rules = request.Rules with { Deadline = deadline.Token };
        PlanFolder? folder = request.Folder is null ? null : new PlanFolder(request.Folder, scenario);
        try
        {
            folder?.Prepare();
            bool isBrief = request is { IsBrief: true, Json: false, Folder: null };
            PlanAnswer answer = place.Run(runner =>
                new PlanRun(scenario, request.Target, rules, request.Simulates ? runner : null) { IsBrief = isBrief }
                    .FindAsync(place.Display).GetAwaiter().GetResult());
            if (interrupt.Token.IsCancellationRequested)
            {
                Console.Error.WriteLine("aurigraph-sim: cancelled; an incomplete plan is not printed.");
                return ExitCode.Cancelled;
            }
            IReadOnlyList<string> written = folder?.Write(answer, request.Text) ?? [];
            if (request.Json)
                Console.Out.Write(PlanDocument.Text(answer, request.Text));
            else
                Terminal.Print(ReportOf(answer, request, folder, written));
            return answer.IsReached ? ExitCode.Done : ExitCode.Failed;
        }
        catch (CapacityException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}.");
        }
        catch (UnsafeProbeException problem)
        {
            Terminal.Warn($"aurigraph-sim: the simulation of a design violated safety: {problem.Message}. Write the designs with " +
                "--no-verify --out DIR, and run them.");
            return ExitCode.Violation;
        }
        catch (Exception problem) when (folder is not null && problem is IOException or UnauthorizedAccessException)
        {
            return Terminal.Refuse($"aurigraph-sim: --out {request.Folder}: {problem.Message.TrimEnd('.')}; name another folder.");
        }
    }

    private static Report ReportOf(PlanAnswer answer, PlanRequest request, PlanFolder? folder, IReadOnlyList<string> written)
    {
        Report report = PlanReport.Of(answer, request.Text, request.IsBrief);
        PlanObstacle? obstacle = answer.Order?.Obstacle ?? answer.First.Obstacle;
        string? next = (answer.Order, folder) switch
        {
            ({ Qualifies: true } order, not null) => $"{ProgramName.Text} rollout {ReplayCommand.Word(folder.FileOf(order))}",
            ({ Qualifies: true }, null) => $"{request.Command} --out designs",
            _ when obstacle?.Setting is { } setting => $"{request.Command} --set {ReplayCommand.Word(setting)}",
            _ when (obstacle?.Slower ?? answer.HighestOrder?.Target) is { } easier =>
                $"{request.CommandWithoutTarget} --target {OrderWords.Target(easier)}",
            _ => request.IsBrief ? $"{request.Command} --details" : null,
        };
        Fact[] files = written.Count == 0 ? []
            : [new("written", $"{request.Folder}: {string.Join(", ", written.Select(Path.GetFileName))}")];
        return report with { Summary = [.. report.Summary!, Facts.OfSummary(files)], Next = next is null ? null : new NextCommand(next) };
    }
}
