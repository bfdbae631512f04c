using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the application of a scenario exists, can be run, and fits the other keys.</summary>
internal static class ApplicationChecks
{
    /// <summary>Adds an error for each problem that shows without running the application.</summary>
    public static void Run(KeyValues root, ReadContext context)
    {
        HostedApplication? hosted = HostedApplication.Current;
        if (!root.TryGet(ScenarioKeys.Application, out string? name) || (name == Payments.OwnName && hosted?.Code.Name != name))
            return;
        IReadOnlyList<string> problems = ProblemsOf(name, HostedApplication.Named(name) ?? hosted);
        foreach (string problem in problems)
            Refuse(root, problem, context);
        if (problems.Count == 0 && root.TryGet(ScenarioKeys.Workload, out KeyValues? workload) && workload.Readable(MixKeys.Mix).Count > 0)
            context.Errors.Add(workload.At(MixKeys.Mix), workload.PathOf(MixKeys.Mix),
                $"the application `{name}` generates its own load; remove `mix` or `application`");
    }

    /// <summary>Adds an error if the network cannot take the application's transactions.</summary>
    public static void Limits(KeyValues root, ExperimentDefinition experiment, ReadContext context)
    {
        KeyValues workload = root.Get(ScenarioKeys.Workload);
        if (workload.Has(WorkloadKeys.Records) && !experiment.RecordLimits().HasRecords)
            context.Errors.Add(workload.At(WorkloadKeys.Records), workload.PathOf(WorkloadKeys.Records),
                "the load uses no records; give a kind of `workload.mix` some, select an application with a `RecordBytesMax` above 0, or "
                    + "remove `records`");
        if (experiment.OwnApplication() is null || experiment.Workload.Mix is not { } mix)
            return;
        if (MixChecks.TooLarge(experiment, mix.LargestSize) is { } error)
            Refuse(root, $"the application's largest kind does not fit: {error}", context);
        if (experiment.Storage.Engine == StateEngine.Memory && experiment.Genesis() is not null)
            Refuse(root, "an application with records or a set-up needs a database; remove `storage.engine: memory`", context);
    }

    private static IReadOnlyList<string> ProblemsOf(string name, HostedApplication? hosted) => hosted switch
    {
        null => [$"this program has no application `{name}`, only `{Payments.OwnName}`; use the program that passes the application to " +
            "AurigraphSim.RunAsync, or in a test pass it to Scenario.Run"],
        { Problems: [_, ..] problems } => problems,
        _ when hosted.Code.Name != name =>
            [$"this program has no application `{name}`; write `{hosted.Code.Name}` or `{Payments.OwnName}`"],
        _ => [],
    };

    private static void Refuse(KeyValues root, string problem, ReadContext context) =>
        context.Errors.Add(root.At(ScenarioKeys.Application), ScenarioKeys.Application.Name, problem);
}
