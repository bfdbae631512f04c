using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Benchmarks.Projection;

/// <summary>Checks the search for the best settings against a coarse grid over the same keys. The search passes if no point of the grid
/// sustains a ninth more than it found, and if a plain run with another seed sustains what it found.</summary>
internal sealed class SettingsStudy : IProbeRunner
{
    private const double ShareMin = 0.9;

    /// <summary>A point is not simulated if its lowest ceiling is further below the load than formulas ever err.</summary>
    private const double CeilingError = 1.15;

    private const ulong OtherSeed = 1_234;

    private static readonly IReadOnlyList<Threshold> Level = DefaultServiceLevel.Standard.Conditions;

    private static readonly string[][][] Grid =
    [
        [[], ["deployment.containers[*].nodes=1"]],
        [
            [], ["storage.state=memory"], ["storage.state=memory", "storage.checkpointInterval=5s"],
            ["storage.state=disk", "deployment.containers[*].storage.cache=100MB"],
        ],
        [["batching.maxDelay=5ms"], ["batching.maxDelay=20ms"], ["batching.maxDelay=50ms"]],
        [["consensus.dissemination=parallel"], ["consensus.dissemination=leader"]],
    ];

    private readonly LocalRunner _jobs = new(Environment.ProcessorCount);

    /// <summary>Runs the study, and returns the exit code.</summary>
    /// <param name="deployments">Names of scenarios in the catalog, or seeds of generated deployments.</param>
    public static async Task<int> RunAsync(string[] deployments)
    {
        var study = new SettingsStudy();
        int failed = 0;
        Console.WriteLine("deployment  as written  found  plain run  points simulated  better points  settings");
        foreach (string name in deployments)
            failed += await study.CheckAsync(name).ConfigureAwait(false) ? 0 : 1;
        Console.WriteLine($"{deployments.Length - failed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;
    }

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation) =>
        RunAsync(experiment, EarlyEnd.Never, cancellation);

    /// <inheritdoc/>
    public Task<RunResult> RunAsync(ExperimentDefinition experiment, EarlyEnd end, CancellationToken cancellation) =>
        _jobs.RunAsync(new SimulationJob(experiment) { End = end }, cancellation);

    private static ScenarioReading Read(string name, IEnumerable<string> settings) =>
        ulong.TryParse(name, CultureInfo.InvariantCulture, out ulong seed)
            ? ScenarioReader.ReadText(Generated(seed), $"seed {seed}", [.. settings]) : ScenarioReader.ReadClosed(name, [.. settings]);

    private static string Generated(ulong seed)
    {
        SeededGenerator generator = new SeededGenerator(seed).Derive("deployment");
        string Pick(params string[] values) => values[generator.NextInt64(values.Length)];
        string Containers(string role, params string[] counts) => $"{{ role: {role}, count: {Pick(counts)}, nodes: {Pick("1", "2", "3")}, "
            + $"cores: {Pick("1", "2", "4", "8")}, memory: {Pick("384MB", "512MB", "1GB", "4GB")} }}";
        return Invariant($$"""
            schema: aurigraph.sim/1
            name: seed-{{seed}}
            duration: 10s
            deployment:
              containers: [{{Containers("validator", "3", "4", "5")}}, {{Containers("business", "1", "2", "3")}}, {{Containers("slim", "1", "2")}}]
            network: {{Pick("lan-1g", "lan-10g")}}
            consensus: { dissemination: {{Pick("parallel", "leader")}} }
            batching: { maxDelay: {{Pick("2ms", "10ms", "50ms")}} }
            storage: { state: {{Pick("disk", "disk", "memory")}}, cache: {{Pick("8MB", "32MB", "64MB")}}, writeBuffer: 16MB }
            costs: { base: reference, diskBandwidth: {{Pick("100MB/s", "500MB/s", "2GB/s")}}, diskSyncLatency: {{Pick("100us", "1ms")}} }
            workload:
              accounts: { count: {{Pick("100K", "1M", "3M")}} }
              transactionSize: {{Pick("250B", "500B", "1KB")}}
              stages: [{ rate: 5M/s, for: rest }]
            """);
    }

    private async Task<bool> CheckAsync(string name)
    {
        ScenarioReading reading = Read(name, []);
        ExperimentDefinition scenario = reading.Experiment!;
        double ceiling = CeilingLadder.Of(scenario)[0].Tps;
        FoundKnee written = await new KneeSearch(Probe(), new ProbeLog(), KneeSearch.UsualResolution) { Lowest = ceiling / 100 }
            .FindAsync(scenario, scenario.Seed, ceiling, CancellationToken.None).ConfigureAwait(false);
        double knee = written.Bracket.Sustained ?? 0;
        BestSettings? best = await new SettingsSearch(this, Level, changes => Read(name, changes.Select(c => c.Setting)).Experiment)
            .FindAsync(scenario, reading.ContainerGroups, knee, CancellationToken.None).ConfigureAwait(false);
        double found = best?.SustainedTps ?? knee;
        Task<bool> plain = best is null ? Task.FromResult(true) : IsSustainedPlainlyAsync(best.Experiment, found);
        (int simulated, string[] better) = await ChallengeAsync(name, found / ShareMin).ConfigureAwait(false);
        bool isConfirmed = await plain.ConfigureAwait(false);
        Console.WriteLine(Invariant($"{name,-10}  {knee,10:0}  {found,7:0}  {(isConfirmed ? "passes" : "FAILS")}  {simulated,3}  ")
            + Invariant($"{better.Length,3}  {string.Join(' ', best?.Changes.Select(c => c.Setting) ?? [])}"));
        foreach (string point in better)
            Console.WriteLine($"    better: {point}");
        return isConfirmed && better.Length == 0;
    }

    private async Task<(int Simulated, string[] Better)> ChallengeAsync(string name, double tps)
    {
        IEnumerable<string[]> points = Grid.Aggregate<string[][], IEnumerable<string[]>>(
            [[]], (known, axis) => known.SelectMany(point => axis.Select(option => (string[])[.. point, .. option])));
        (string Settings, Task<Probe> Answer)[] tried =
        [
            .. from point in points
               let experiment = Read(name, point).Experiment
               where experiment is not null && CeilingError * CeilingLadder.Of(experiment)[0].Tps > tps
               select (string.Join(' ', point), Probe().AskAsync(experiment, tps, experiment.Seed, CancellationToken.None)),
        ];
        Probe[] answers = await Task.WhenAll(tried.Select(point => point.Answer)).ConfigureAwait(false);
        return (tried.Length, [.. tried.Zip(answers).Where(point => point.Second.IsSustained).Select(point => point.First.Settings)]);
    }

    private async Task<bool> IsSustainedPlainlyAsync(ExperimentDefinition tuned, double tps)
    {
        var window = Duration.FromSeconds(30);
        ExperimentDefinition plain = SteadyLoad.At(tuned, tps, OtherSeed, Duration.FromSeconds(2), DesignTrial.Warmup, window) with
        {
            Thresholds = new PlanTarget(tps, Level).Thresholds(window),
        };
        return (await RunAsync(plain, CancellationToken.None).ConfigureAwait(false)).Thresholds.All(threshold => threshold.Passed);
    }

    private Trial Probe() => new(this, Level);
}
