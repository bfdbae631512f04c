using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns if results say less about a user's application than they seem to.</summary>
internal static class ApplicationAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, KeyValues root, WarningList warnings)
    {
        if (HostedApplication.Current is not { Code.Name: var name } hosted)
            return;
        warnings.When(!root.Has(ScenarioKeys.Application), "application.unused",
            $"The scenario does not select {name}, so it runs the built-in application. " +
            $"Add `application: {name}`, or `application: {Payments.OwnName}` if you mean that.");
        if (experiment.OwnApplication() is null || experiment.Workload.Mix is not { } mix)
            return;
        warnings.When(experiment.Costs.ApplicationGuess is not null, "costs.application-guessed", experiment.Costs.ApplicationGuess ?? "");
        warnings.When(experiment.RecordsCaveat() is not null, "application.records", experiment.RecordsCaveat() ?? "");
        warnings.When(hosted.Doubts.Count > 0, "application.unrepeatable", string.Join(' ', hosted.Doubts));
        string[] unseen = [.. mix.Kinds.Where(kind => kind.Share == 0).Select(kind => kind.Name)];
        warnings.When(unseen.Length > 0, "application.rare-kind",
            $"These kinds did not occur in a sample of the load of {name}, so projections leave them out: {string.Join(", ", unseen)}. " +
            "If they are large or slow, generate them more often.");
    }
}
