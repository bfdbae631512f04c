using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>Searches a design for a study in which no scenario carries the load: the cheapest that survives the loss of a container, as a
/// go must. It keeps what slim nodes archive and who checks signatures, because those are not questions of capacity.</summary>
internal static class RecommendedDesign
{
    /// <summary>Returns the study with the search; a partial one if the search is cancelled.</summary>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    public static async Task<CapacityStudy> AddToAsync(CapacityStudy study, IReadOnlyList<LoadedScenario> scenarios, Duration? horizon,
        IJobRunner jobs, IProgressDisplay? display, CancellationToken cancellation)
    {
        ScenarioCapacity subject = study.Subject!;
        double planned = subject.Experiment.Workload.PeakRate;
        if (planned <= 0 || study.Scenarios.Any(s => s.Sustains(planned)))
            return study;
        display?.Say("No scenario sustains the planned load; searching for a design that does.");
        LoadedScenario scenario = scenarios.First(s => s.Experiment.Name == subject.Name);
        var rules = new PlanRules
        {
            Survive = LossUnit.Container,
            Fixed = ["deployment.containers[*].follow", "crypto.verify"],
            Horizon = horizon,
            Deadline = cancellation,
        };
        var search = new PlanRun(scenario, new PlanTarget(planned, study.Conditions), rules, jobs);
        PlanAnswer answer;
        try
        {
            answer = await search.FindCheapestAsync().ConfigureAwait(false);
        }
        catch (CapacityException problem)
        {
            display?.Say($"No design is recommended. {problem.Message}.");
            return study;
        }
        if (cancellation.IsCancellationRequested)
            return study with { Partial = true };
        Plan? design = answer.Designs.Count > 0 ? answer.Designs[0] : answer.Nearest;
        // The folder of the report is not known here, so the text must not refer to other files.
        string anywhere = Path.Combine("recommended", "design", "recommended.yaml");
        return study with
        {
            Search = answer,
            SearchedScenario = design is null ? null : DesignFile.Text(DesignFile.Read(scenario, design, "recommended"), anywhere),
        };
    }
}
