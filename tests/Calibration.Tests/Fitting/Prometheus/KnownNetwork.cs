using Aurigraph.Calibration.Monitoring;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.Calibration.Tests.Fitting.Prometheus;

/// <summary>A simulated network with known costs, as its monitoring would show it. Its history comes from plain runs with another seed,
/// which share no code with the fit.</summary>
internal sealed class KnownNetwork : IDisposable
{
    public static readonly Dictionary<string, double> Truth = new()
    {
        ["requestPerTransaction"] = 140e3, ["applyPerTransaction"] = 12e3, ["messageConstant"] = 18e3, ["messagePerByte"] = 5,
        ["syncCpu"] = 70e3, ["wakeUp"] = 15e3, ["coldWakeUp"] = 200e3, ["idlePerProcess"] = 12e6,
    };

    private readonly ScenarioFolder _folder = ScenarioFolder.With("known.yaml", """
        schema: aurigraph.sim/1
        name: known
        warmup: 1s
        duration: 2s
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB } ] }
        consensus: { dissemination: leader }
        batching: { policy: waiting }
        storage: { engine: memory }
        crypto: { scheme: none }
        workload: { submitTo: leader, accounts: { count: 1K }, stages: [ { rate: 0/s, for: 700ms }, { rate: 100/s, for: rest } ] }
        """);

    private readonly Dictionary<int, RunResult> _runs = [];

    public static string TrueCosts => $"{{ base: free, diskSyncLatency: 400us, memoryPerProcess: 60MB, "
        + $"{string.Join(", ", Truth.Select(cost => FormattableString.Invariant($"{cost.Key}: {cost.Value}ns")))} }}";

    public LoadedScenario Scenario(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.Read(_folder["known.yaml"], overrides);
        Assert.Empty(reading.Errors);
        return new LoadedScenario(_folder["known.yaml"], overrides, reading.Experiment!, reading);
    }

    public RunResult Run(string costs, int rate, params string[] overrides) => Simulator.Run(
        Scenario([$"costs={costs}", "seed=7", $"workload.stages[1].rate={rate}/s", .. overrides]), null, null, CancellationToken.None)
            .Result;

    public string Save(string table)
    {
        File.WriteAllText(_folder["learned.yaml"], table);
        return _folder["learned.yaml"];
    }

    /// <summary>Four steps at each load.</summary>
    public NetworkHistory History(params int[] rates) => new()
    {
        Mapping = "known",
        Software = "known",
        Step = TimeSpan.FromSeconds(15),
        Steps = [.. rates.SelectMany(rate => Enumerable.Repeat(rate, 4)).Select(Step)],
    };

    public void Dispose() => _folder.Dispose();

    private HistoryStep Step(int rate, int index)
    {
        RunResult run = _runs[rate] = _runs.GetValueOrDefault(rate) ?? Run(TrueCosts, rate);
        string leader = run.Nodes.Single(node => node.Id == run.Leaders[^1].Leader).Container;
        return new HistoryStep
        {
            End = DateTimeOffset.UnixEpoch.AddSeconds(15 * index),
            IsSteady = true,
            Tps = run.Throughput.CommittedTps,
            FinalityMs = run.Finality.Mean,
            SyncMs = 0.4,
            Containers = [.. run.Containers.OrderBy(c => c.Id != leader).Select(c => new ContainerStep(
                c.CpuUtilisation * c.Cores * (1 + (0.02 * Math.Sin(index))), 90e6, c.Id == leader,
                    TimeSpan.FromSeconds(600 + (15 * index))))],
        };
    }
}
