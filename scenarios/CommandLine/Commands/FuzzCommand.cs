using System.CommandLine;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Fuzzing;
using Aurigraph.Fuzzing.Drawing;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Capsules;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>fuzz [FILE]</c>: runs random scenarios with random faults, and keeps those that fail.</summary>
internal static class FuzzCommand
{
    private const string Description = "Runs random scenarios with random faults, checks safety and recovery, and saves the " +
        "scenarios that fail.";

    /// <summary>So few that calls meet what earlier calls have left.</summary>
    private static readonly Accounts SampledAccounts = new(Count: 100, Zipf: 0);

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var arguments = new FuzzArguments();
        var command = new Command("fuzz", Description) { arguments.File };
        foreach (Option option in arguments.All)
            command.Options.Add(option);
        command.Validators.Add(parsed =>
        {
            foreach (string error in arguments.Read(parsed, out _))
                parsed.AddError(error);
        });
        var jobs = new JobOptions(command);
        command.SetAction(parsed =>
        {
            arguments.Read(parsed.CommandResult, out FuzzRequest request);
            string folder = parsed.GetValue(arguments.Output)!;
            return Run(parsed.GetValue(arguments.File), request, jobs.Read(parsed, folder), folder, parsed.GetValue(arguments.Json));
        });
        return command;
    }

    private static int Run(string? file, FuzzRequest request, JobPlace place, string folder, bool json)
    {
        Func<ulong, ScenarioReading> scenarioOf = RandomScenario.Read;
        Caveats caveats = Caveats.None;
        IApplication? tested = null;
        Accounts sampled = SampledAccounts;
        if (file is not null)
        {
            if (request.IsCore)
                return Terminal.Refuse($"aurigraph-sim: --core runs no scenario; leave out either {file} or --core.");
            if (ScenarioLoading.Load(file, []) is not { } scenario)
                return ExitCode.Usage;
            var disturbed = new DisturbedScenario(scenario);
            if (disturbed.Errors is { Count: > 0 } errors)
                return Terminal.Refuse([.. errors.Select(e => e.ToString()), "No fault can be drawn for this scenario; nothing was run."]);
            (scenarioOf, tested, sampled) = (disturbed.Read, scenario.Experiment.OwnApplication(), scenario.Experiment.Workload.Accounts);
            caveats = WithDoubts(Caveats.Of(scenario.Experiment), tested);
            if (disturbed.WhyNotExecuted is { } why)
                caveats = caveats.With(new Caveat("untested", $"The application's code was not run, as that needs full detail: {why}."));
        }
        else if (!request.IsCore && HostedApplication.Current is { } application)
        {
            if (application.Problems is [_, ..] problems)
                return Terminal.Refuse([.. problems.Select(problem => $"aurigraph-sim: {problem}."), "Nothing was run."]);
            scenarioOf = seed => RandomScenario.ReadWith(application.Code.Name, seed);
            (caveats, tested) = (WithDoubts(caveats, application.Code), application.Code);
        }
        if (request.PrintsSample && tested is not null)
            return PrintSample(tested, sampled);
        if (!IsWritable(folder))
            return Terminal.Refuse($"aurigraph-sim: --out {folder}: this folder cannot be written; name another one. Nothing was run.");
        using var interrupt = new Interrupt();
        OwnState? state = tested is null ? null : new OwnState(tested);
        FeatureSpace? features = file is not null ? null : tested is null ? FeatureSpace.Simulated : FeatureSpace.OfApplications;
        CampaignResult result = RunSeeds(scenarioOf, features, request, place, interrupt.Token);
        // After an interruption, seeds may still be running.
        if (state is not null && !interrupt.Token.IsCancellationRequested)
            result = result.With(state.Warnings());
        if (tested is not null && tested == HostedApplication.OfProgram?.Code && !interrupt.Token.IsCancellationRequested)
            result = OtherProcesses.Compare(result, interrupt.Token);
        int code = Publish(result, caveats, request, folder, json);
        return code == ExitCode.Done && interrupt.Token.IsCancellationRequested ? ExitCode.Cancelled : code;
    }

    private static int PrintSample(IApplication application, Accounts accounts)
    {
        Console.Out.WriteLine(string.Join(Environment.NewLine, CallSample.Lines(application, accounts)));
        return ExitCode.Done;
    }

    private static Caveats WithDoubts(Caveats caveats, IApplication? application) => application is null ? caveats
        : HostedApplication.Of(application).Doubts.Aggregate(caveats, (all, doubt) => all.With(new Caveat("warning", doubt)));

    private static CampaignResult RunSeeds(
        Func<ulong, ScenarioReading> scenarioOf, FeatureSpace? features, FuzzRequest request, JobPlace place,
        CancellationToken cancellation)
    {
        using IProgressTask task = place.Display.Begin("fuzz");
        return place.Run(runner => (request.IsCore ? Campaign.OfCores(runner) : new Campaign(scenarioOf, runner) { Features = features })
            .Run(request.First, request.Last, request.Limit, Show, cancellation));

        void Show(CampaignResult soFar) =>
            task.Show(soFar.ShareOf(request.First, request.Last, request.Limit), CampaignReport.Progress(soFar));
    }

    /// <summary>Saves the failing scenarios and prints the result. Returns the exit code.</summary>
    private static int Publish(CampaignResult result, Caveats caveats, FuzzRequest request, string folder, bool json)
    {
        IReadOnlyList<string> capsules;
        try
        {
            capsules = request.IsCore ? [] : [.. result.Failures.Select(f => Keep(f.First, folder))];
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Terminal.Print(CampaignReport.Of(result, [], caveats));
            return Terminal.Refuse($"aurigraph-sim: --out {folder} cannot be written: {problem.Message.TrimEnd('.')}. " +
                "Name another folder and repeat the first seed of each failure.");
        }
        if (json)
            Console.Out.Write(CampaignDocument.Text(result, capsules, caveats));
        else
            Terminal.Print(CampaignReport.Of(result, capsules, caveats));
        if (result.Failures.Count > 0 || result.BetweenProcesses is not null)
            return ExitCode.Violation;
        return result is { Seeds: 0, Skipped: > 0 } ? ExitCode.Usage : ExitCode.Done;
    }

    /// <summary>Checks in advance that the folder can be written or created, without creating it.</summary>
    private static bool IsWritable(string folder)
    {
        string existing = Path.GetFullPath(folder);
        while (!Path.Exists(existing))
            existing = Path.GetDirectoryName(existing)!;
        try
        {
            AtomicFile.EnsureWritable(Path.Combine(existing, "seed"));
            return true;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Writes a capsule and returns its path.</summary>
    private static string Keep(SeedRun failing, string folder)
    {
        Directory.CreateDirectory(folder);
        string path = Path.Combine(folder, $"seed-{failing.Seed}.yaml");
        AtomicFile.EnsureReplaceable(path, Capsule.Mark);
        AtomicFile.Replace(path, Capsule.Seal(failing.Scenario, failing.Finding!.Property, failing.Finding.Message));
        return path;
    }
}
