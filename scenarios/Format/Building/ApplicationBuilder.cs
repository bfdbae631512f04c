using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Gives an experiment the application that its scenario selects, and the mix that describes the application's load.</summary>
internal static class ApplicationBuilder
{
    /// <summary>Guess: the CPU time of a kind that was never timed, in nanoseconds. It assumes a small contract.</summary>
    private const long GuessedCpuNs = 20_000;

    /// <summary>The table of the catalog in which no work takes time.</summary>
    private const string FreeTable = "free";

    /// <summary>Returns the experiment with its application. Adds an error if the application's generator or set-up fails.</summary>
    /// <param name="experiment">The experiment as the other keys describe it.</param>
    /// <param name="root">The values of a scenario that was checked without errors.</param>
    /// <param name="context">Receives the error.</param>
    public static ExperimentDefinition AddTo(ExperimentDefinition experiment, KeyValues root, ReadContext context)
    {
        string name = root.GetOr(ScenarioKeys.Application, Payments.OwnName)!;
        if (name == Payments.OwnName)
            return experiment.Workload.Mix is { } mix && mix.HasRecords() ? WithStandIns(experiment, new RecordStandIns(mix)) : experiment;
        try
        {
            HostedApplication hosted = HostedApplication.Named(name)!;
            ExecutionSchedule schedule = ExecutionKeys.Schedule(root.GetOr(ScenarioKeys.Execution, null));
            return WithState(hosted, With(hosted, experiment, root.Get(ScenarioKeys.Costs)) with { Schedule = schedule });
        }
        catch (FaultyApplicationException problem)
        {
            context.Errors.Add(root.At(ScenarioKeys.Application), ScenarioKeys.Application.Name, problem.Message);
            return experiment;
        }
    }

    /// <summary>Whether the load of a scenario has records. The values may have errors.</summary>
    public static bool HasRecords(KeyValues root) =>
        (root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) && MixBuilder.HasRecords(workload))
        || (root.TryGet(ScenarioKeys.Application, out string? name) && HostedApplication.Named(name) is { Problems: [] } hosted
            && RecordLimits.OfAllVersions(hosted.Code).HasRecords);

    private static ExperimentDefinition WithStandIns(ExperimentDefinition experiment, RecordStandIns standIns)
    {
        long records = experiment.Workload.Accounts.Records;
        var setUp = new SetUpSample(SetsAccounts: false, records, records * (RecordStandIns.KeyBytes + standIns.InitialBytes));
        return (experiment with { Application = standIns, SetUp = setUp }).WithBatchesOf(experiment.Batching.MaxTransactions);
    }

    private static ExperimentDefinition With(HostedApplication hosted, ExperimentDefinition experiment, KeyValues table)
    {
        IApplication application = hosted.Code;
        ApplicationCosts? timed = ApplicationCosts.In(table) is { } stated && stated.Name == application.Name ? stated : null;
        var guess = new Duration(experiment.Costs.Name == FreeTable ? 0 : GuessedCpuNs);
        double? TimedNs(string kind) => timed?.Kinds.FirstOrDefault(cost => cost.Name == kind)?.CpuNs;

        (Accounts accounts, TransactionMix mix) =
            LoadOf(hosted, experiment.Workload.Accounts, [.. application.Kinds.Select(kind => TimedNs(kind) ?? guess.Nanoseconds)]);
        string[] untimed = [.. mix.Kinds.Where(kind => kind.Share > 0 && TimedNs(kind.Name) is null).Select(kind => kind.Name)];
        double factor = ApplicationCosts.FactorIn(table).Value / experiment.Machine.CoreSpeed;
        return experiment with
        {
            Application = application,
            Workload = experiment.Workload with { Accounts = accounts, Mix = mix.OnCoresOfSpeed(1 / factor) },
            Costs = experiment.Costs with { ApplicationGuess = WhyGuessed(application, timed, untimed, guess * factor) },
        };
    }

    /// <summary>A ledger in production starts empty, but most generators draw records. Nodes still need the kinds and sizes of the calls,
    /// so such a generator draws among records that do not exist.</summary>
    private static (Accounts, TransactionMix) LoadOf(HostedApplication hosted, Accounts accounts, double[] cpuNs)
    {
        try
        {
            return (accounts, hosted.MixFor(accounts, cpuNs));
        }
        catch (FaultyApplicationException) when (accounts.Records == 0)
        {
            Accounts assumed = accounts with { AssumedRecords = Accounts.UsualRecords };
            return (assumed, hosted.MixFor(assumed, cpuNs));
        }
    }

    /// <summary>Adds what the application sets up, and keeps the records of a batch within <see cref="RecordLimits.BatchBytesMax"/>.
    /// </summary>
    private static ExperimentDefinition WithState(HostedApplication hosted, ExperimentDefinition experiment)
    {
        // The schedule is not checked yet, so it may name a version that the program lacks.
        int? first = experiment.Schedule.EarlierVersionAt(1);
        IApplication code = ScheduledApplication.VersionsOf(hosted.Code).FirstOrDefault(one => one.Version == first) ?? hosted.Code;
        SetUpSample setUp = hosted.SetUpFor(new Genesis(code, experiment.Workload.Accounts.Count, experiment.Workload.Accounts.Records));
        return (experiment with { SetUp = setUp }).WithBatchesOf(experiment.Batching.MaxTransactions);
    }

    private static string? WhyGuessed(IApplication application, ApplicationCosts? timed, string[] untimed, Duration guess)
    {
        string[] declined = [.. timed?.Kinds.Where(kind => kind.Declined >= 1).Select(kind => kind.Name) ?? []];
        string? cause = timed is null ? $"The cost table has no times for it, so projections assume {guess} for each transaction"
            : timed.Version != application.Version ? $"The cost table has the times of version {timed.Version}"
            : untimed.Length > 0 ? $"The cost table has no time for {string.Join(", ", untimed)}, so projections assume {guess}"
            : null;
        if (cause is null && declined.Length > 0)
        {
            return $"The CPU time of {application.Name} version {application.Version} is a guess. No call of {string.Join(", ", declined)} "
                + "took effect while it was timed, so only its refusal was measured. Let SetUp write a state in which such calls succeed, "
                + "and measure again.";
        }
        return cause is null ? null : $"The CPU time of {application.Name} version {application.Version} is a guess. {cause}. " +
            $"Measure it with `{ProgramName.Text} calibrate --application --out costs.yaml`, and set `costs: costs.yaml`.";
    }
}
