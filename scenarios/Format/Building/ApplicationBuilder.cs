using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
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

    /// <summary>Returns the experiment with its application. Adds an error if the application's generator fails.</summary>
    /// <param name="experiment">The experiment as the other keys describe it.</param>
    /// <param name="root">The values of a scenario that was checked without errors.</param>
    /// <param name="context">Receives the error.</param>
    public static ExperimentDefinition AddTo(ExperimentDefinition experiment, KeyValues root, ReadContext context)
    {
        string name = root.GetOr(ScenarioKeys.Application, Payments.OwnName)!;
        if (name == Payments.OwnName)
            return experiment;
        try
        {
            return With(HostedApplication.Named(name)!, experiment, root.Get(ScenarioKeys.Costs)) with
            {
                Schedule = ExecutionKeys.Schedule(root.GetOr(ScenarioKeys.Execution, null)),
            };
        }
        catch (FaultyApplicationException problem)
        {
            context.Errors.Add(root.At(ScenarioKeys.Application), ScenarioKeys.Application.Name, problem.Message);
            return experiment;
        }
    }

    private static ExperimentDefinition With(HostedApplication hosted, ExperimentDefinition experiment, KeyValues table)
    {
        IApplication application = hosted.Code;
        ApplicationCosts? timed = ApplicationCosts.In(table) is { } stated && stated.Name == application.Name ? stated : null;
        var guess = new Duration(experiment.Costs.Name == FreeTable ? 0 : GuessedCpuNs);
        double? TimedNs(string kind) => timed?.Kinds.FirstOrDefault(cost => cost.Name == kind)?.CpuNs;

        TransactionMix mix =
            hosted.MixFor(experiment.Workload.Accounts, [.. application.Kinds.Select(kind => TimedNs(kind) ?? guess.Nanoseconds)]);
        string[] untimed = [.. mix.Kinds.Where(kind => kind.Share > 0 && TimedNs(kind.Name) is null).Select(kind => kind.Name)];
        double factor = ApplicationCosts.FactorIn(table).Value / experiment.Machine.CoreSpeed;
        return experiment with
        {
            Application = application,
            Workload = experiment.Workload with { Mix = mix.OnCoresOfSpeed(1 / factor) },
            Costs = experiment.Costs with { ApplicationGuess = WhyGuessed(application, timed, untimed, guess * factor) },
        };
    }

    private static string? WhyGuessed(IApplication application, ApplicationCosts? timed, string[] untimed, Duration guess)
    {
        string? cause = timed is null ? $"The cost table has no times for it, so projections assume {guess} for each transaction"
            : timed.Version != application.Version ? $"The cost table has the times of version {timed.Version}"
            : untimed.Length > 0 ? $"The cost table has no time for {string.Join(", ", untimed)}, so projections assume {guess}"
            : null;
        return cause is null ? null : $"The CPU time of {application.Name} version {application.Version} is a guess. {cause}. " +
            $"Measure it with `{ProgramName.Text} calibrate --application --out costs.yaml`, and set `costs: costs.yaml`.";
    }
}
