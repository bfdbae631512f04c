using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Emulation;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests.Emulation;

/// <summary>Tests with made-up threads, and without control groups.</summary>
public sealed class EmulatedCoresTests : IDisposable
{
    private readonly DirectoryInfo _threads = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData("actors", "actors", true)]
    [InlineData("log writer", "log writer", true)]
    [InlineData("actors", "compute in 3", true)]
    [InlineData(".NET TP Gate", ".NET TP Worker", true)]
    [InlineData("membership", "membership", false)]
    [InlineData("NetworkAgreemen", "NetworkAgreemen", false)]
    [InlineData("actors", ".NET Tiered Com", false)]
    public void A_thread_counts_against_the_budget_unless_its_last_name_says_that_its_work_does_not_slow_down(
        string first, string last, bool counts)
    {
        ExperimentDefinition experiment = Slowed();
        using var budgets = new ContainerBudgets(experiment.Deployment, 1, isolated: false, machineCores: 2, SystemCalls.Current);
        var cores = new EmulatedCores(experiment, budgets);
        cores.Times.Begin(new RunWindow(At(10), At(20)));

        cores.Follow([Thread(first, nanoseconds: 0)], At(10));
        cores.Follow([Thread(last, nanoseconds: 125_000_000)], At(11));

        Assert.Equal(counts ? 1 : 0, cores.Threads.Count);
        Assert.All(cores.Threads, use => Assert.Equal((last, 0.5), (use.Name, Math.Round(use.Share, 6))));
    }

    [Theory]
    [InlineData(4, "warmup=3s")]
    [InlineData(44, "warmup=3s", "workload.stages=[{rate: 0/s, for: 1s}, {rate: 1K/s, for: rest}]")]
    [InlineData(3, "warmup=150ms")]
    [InlineData(0, "warmup=40ms")]
    [InlineData(0, "warmup=3s", "runtime.start=cold")]
    public void The_quotas_wait_for_the_first_transactions_but_apply_well_before_the_window(double seconds, params string[] changes) =>
        Assert.Equal(seconds, EmulatedCores.DelayOf(Slowed(changes)).Seconds, tolerance: 1e-6);

    public void Dispose() => _threads.Delete(recursive: true);

    private static ExperimentDefinition Slowed(params string[] changes) => ScenarioReader.Read("baseline",
        ["live.emulateHardware=true", "live.slowdown=40", "workload.stages=[{rate: 1K/s, for: rest}]", .. changes]).Experiment!;

    private static VirtualTime At(int second) => VirtualTime.Zero + Duration.FromSeconds(second);

    private NodeThread Thread(string name, long nanoseconds)
    {
        string folder = _threads.CreateSubdirectory("77").FullName;
        File.WriteAllText(Path.Combine(folder, "comm"), name + "\n");
        File.WriteAllText(Path.Combine(folder, "schedstat"), FormattableString.Invariant($"{nanoseconds} 0 0"));
        return new NodeThread("validator-container-1", folder);
    }
}
