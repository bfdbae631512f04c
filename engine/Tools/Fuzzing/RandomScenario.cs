using Aurigraph.Experiment;
using Aurigraph.Fuzzing.Drawing;
using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing;

/// <summary>Draws small scenarios that must survive: a deployment, every setting that changes what a node does, load, operations, changes
/// of members, and faults. Each seed uses only some features, and settings are often extreme, because bugs hide in unusual
/// combinations.</summary>
public static class RandomScenario
{
    // A store rewrites an account many times for each transfer, so accounts of this size leave a backlog of minutes.
    private const long HugeAccountBytes = 50_000;
    private const int LongDrains = 4;

    /// <summary>Draws and reads the scenario of a seed, for a simulation.</summary>
    public static ScenarioReading Read(ulong seed) => Read(seed, FeatureSpace.Simulated);

    /// <summary>Draws and reads a scenario in full detail that selects a user's application by its name.</summary>
    public static ScenarioReading ReadWith(string application, ulong seed) => Read(seed, FeatureSpace.OfApplications, application);

    /// <summary>Draws and reads a scenario for real processes on two cores, with 6 s of load. Its windows and backlogs have full
    /// size.</summary>
    public static ScenarioReading ReadLive(ulong seed) => Read(seed, FeatureSpace.Live);

    private static bool HasHugeAccounts(ExperimentDefinition experiment) =>
        experiment.Storage.IsOnDisk && experiment.Storage.DataSize.Bytes / experiment.Workload.Accounts.Count >= HugeAccountBytes;

    private static ScenarioReading Read(ulong seed, FeatureSpace space, string? application = null)
    {
        var swarm = new Swarm(seed);
        var outline = new Outline(swarm, space, seed);
        bool isLive = outline.IsLive;
        swarm.Always("schema", "aurigraph.sim/1");
        swarm.Always("name", $"seed-{seed}");
        swarm.Always("seed", seed);
        DrawnApplication.Draw(swarm, outline, application);
        swarm.Always("warmup", "0s");
        swarm.Always("duration", $"{outline.LoadMs}ms");
        // Long enough to work off the backlog of the slowest settings. Healthy runs end much earlier.
        int drainMs = isLive ? 30_000 : 60_000 + (200 * outline.TimeoutMs);
        swarm.Keys.Set("drain", $"{drainMs}ms");
        var deployment = new DrawnDeployment(swarm, outline);
        new DrawnSettings(swarm, outline).Draw();
        if (ScenarioReader.ExperimentOf(swarm.Keys.ToYaml()) is not { } settings)
            return ReadKeys();
        DrawnMix.Draw(swarm, outline, settings);
        // Records need a cache and write buffers wherever the accounts are.
        deployment.Fit(outline.Has(Feature.MixRecords) ? ScenarioReader.ExperimentOf(swarm.Keys.ToYaml()) ?? settings : settings);
        // Clients that time out send their large transactions again, which multiplies the backlog.
        if (!isLive && (HasHugeAccounts(settings) || (outline.IsFullSize && settings.Workload.Retry is { Timeout: not null })))
            swarm.Keys.Set("drain", $"{LongDrains * drainMs}ms");

        if (outline.Has(Feature.Queries))
            swarm.Always("workload.queries.perTransaction", 0.2, 2, 10);
        var faults = new DrawnFaults(swarm, outline);
        faults.DrawPlanned();
        swarm.Always("safety.liveness", "on");
        if (!isLive)
            swarm.Always("simulation.closing", true);
        if (outline.Has(Feature.Straggler) || outline.Has(Feature.Calm))
            return ReadKeys();
        string planned = swarm.Keys.ToYaml();
        faults.DrawChaos();
        ScenarioReading reading = ReadKeys();
        // The planned faults may have spent all that the validators can spare.
        return reading.Errors is [{ Path: "chaos.every" }] ? ScenarioReader.ReadText(planned, $"seed {seed}") : reading;

        ScenarioReading ReadKeys() => ScenarioReader.ReadText(swarm.Keys.ToYaml(), $"seed {seed}");
    }
}
