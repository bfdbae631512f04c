using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Searches a design for a study in which no scenario carries the load: the recommendation of <c>plan</c> from the machines
/// of the catalog, which survives the loss of any one of them.</summary>
/// <param name="settings">The service level and the horizon.</param>
/// <param name="jobs">Runs the simulations.</param>
/// <param name="tally">Counts the simulations.</param>
internal sealed class RecommendedDesign(CapacitySettings settings, IJobRunner jobs, ProbeCounter tally)
{
    private static readonly string[] NewNetwork =
        ["workload.client.protocol=grpc-batch", "storage.state=memory", "storage.checkpointInterval=5s"];

    /// <summary>Searches a design for the planned load of a scenario.</summary>
    /// <param name="subject">The scenario; its planned load is above 0.</param>
    /// <param name="display">Is told why there is no design; null for nobody.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>Null if the search is not possible.</returns>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public async Task<Found?> FindAsync(LoadedScenario subject, IProgressDisplay? display, CancellationToken cancellation)
    {
        tally.Recommending(isRunning: true);
        try
        {
            return await new SavedParts(jobs, tally, settings)
                .OfAsync("order", subject, purpose => purpose == ProbePurpose.Recommendation, () => SearchAsync(subject, cancellation))
                .ConfigureAwait(false);
        }
        catch (CapacityException problem)
        {
            display?.Alert($"No design is recommended. {problem.Message}.");
            return null;
        }
        finally
        {
            tally.Recommending(isRunning: false);
        }
    }

    /// <summary>The keys that <see cref="ForOrder"/> and <see cref="OnListedCores"/> have changed.</summary>
    private static PlanChange[] Assumed(ExperimentDefinition stated, ExperimentDefinition completed)
    {
        (string Path, Func<ExperimentDefinition, object?> Value)[] keys =
        [
            ("costs", e => e.Costs.Name), ("workload.client.protocol", e => e.Workload.Protocol.Name()),
            ("storage.state", e => e.Storage.State), ("storage.checkpointInterval", e => e.Storage.CheckpointInterval),
        ];
        static string Text(object? value) => value?.ToString()?.ToLowerInvariant() ?? "none";
        return [.. keys.Select(key => new PlanChange(key.Path, Text(key.Value(stated)), Text(key.Value(completed))))
            .Where(change => change.From != change.To)];
    }

    private async Task<Found> SearchAsync(LoadedScenario subject, CancellationToken cancellation)
    {
        LoadedScenario start = ForOrder(OnListedCores(subject));
        PlanAnswer answer = await SearchFrom(start, cancellation).FindOrderAsync(settings.IsThorough).ConfigureAwait(false);
        // After its deadline, a search returns what it has.
        cancellation.ThrowIfCancellationRequested();
        string? text = (answer.Order?.Design ?? answer.Nearest) is { } design
            ? DesignFile.TextOfStudy(start, DesignFile.Read(start, design, "recommended")) : null;
        PlanChange[] assumed = Assumed(subject.Experiment, start.Experiment);
        return new Found(answer with { Assumed = assumed }, [.. start.Overrides.Skip(subject.Overrides.Count)], text);
    }

    /// <summary>Completes a scenario for an order. A scenario without a public protocol describes no network that has clients, so it gets
    /// the clients and state of a new one.</summary>
    private LoadedScenario ForOrder(LoadedScenario scenario)
    {
        ExperimentDefinition stated = scenario.Experiment;
        string[] clients = stated is { Workload.Protocol: ClientProtocol.Driver, Costs: { Node.IsStated: true, Software: null } }
            ? NewNetwork : [];
        // Records would make whole checkpoints frequent.
        if (stated.RecordLimits().HasRecords)
            clients = [.. clients.Take(1)];
        return Changed(scenario, clients) ?? scenario;
    }

    /// <summary>The scenario with those of some overrides whose keys the user has not fixed; null if that is not valid.</summary>
    private LoadedScenario? Changed(LoadedScenario scenario, string[] overrides) => DesignFile.Changed(scenario,
        overrides.Where(setting => !settings.Fixed.Any(key => PlanRules.Covers(key, setting.Split('=')[0]))).ToList());

    /// <summary>The table of the four options describes the old servers of their owners, and no machine on the list is one of those. A
    /// table that the user has set on the command line or scaled stays.</summary>
    private LoadedScenario OnListedCores(LoadedScenario scenario)
    {
        bool isOfOwners = scenario.Experiment is { Costs.Name: "skylake-2ghz-ssd", Machine: { CoreSpeed: 1, CryptoSpeed: 1 } }
            && !scenario.Overrides.Any(change => change.StartsWith("costs", StringComparison.Ordinal));
        return (isOfOwners ? Changed(scenario, ["costs=epyc-milan-ssd"]) : null) ?? scenario;
    }

    private PlanRun SearchFrom(LoadedScenario start, CancellationToken cancellation)
    {
        var rules = new PlanRules
        {
            Survive = LossUnit.Host,
            Machines = MachineFiles.OfCatalog(),
            Fixed = ["deployment.containers[*].follow", .. settings.Fixed],
            Kept = Enum.GetValues<Safeguard>(),
            Horizon = settings.Horizon,
            Deadline = cancellation,
        };
        var target = new PlanTarget(TracePeak.Rate(start.Experiment.Workload), settings.Conditions);
        return new PlanRun(start, target, rules, new SimulatedProbes(jobs, tally) { Purpose = ProbePurpose.Recommendation });
    }

    /// <summary>The answer of a search, the overrides that completed its scenario, and the text of its design if it has one.</summary>
    public sealed record Found(PlanAnswer Answer, IReadOnlyList<string> With, string? Text);
}
