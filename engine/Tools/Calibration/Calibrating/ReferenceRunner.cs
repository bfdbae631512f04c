using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Runs reference networks live, one after the other, in a folder of its own. While there is time, it repeats those that other
/// programs disturbed.</summary>
internal sealed class ReferenceRunner : IDisposable
{
    private const long MemoryNeeded = 1_500_000_000;
    private const long DiskNeeded = 4_000_000_000;

    private readonly string _folder;
    private readonly IProgressDisplay _display;
    private readonly CancellationToken _cancellation;
    private readonly List<string> _disturbed = [];
    private bool _keepsFolder;

    /// <summary>Creates the folder.</summary>
    /// <param name="table">The text of a cost table of this machine.</param>
    /// <param name="folder">A folder on the disk to measure.</param>
    /// <param name="display">Shows the progress.</param>
    /// <param name="cancellation">Cancels the runs.</param>
    public ReferenceRunner(string table, string folder, IProgressDisplay display, CancellationToken cancellation)
    {
        (_display, _cancellation) = (display, cancellation);
        _folder = Directory.CreateDirectory(Path.Combine(folder, $".calibrate-{Environment.ProcessId}")).FullName;
        File.WriteAllText(Path.Combine(_folder, "costs.yaml"), table);
    }

    /// <summary>The table, with the cost of Ed25519 signatures.</summary>
    public CostTable Costs => Load(ReferenceNetwork.All[0], "crypto.scheme=ed25519").Experiment.Costs;

    /// <summary>The networks whose best run was still disturbed.</summary>
    public IReadOnlyList<string> Disturbed => _disturbed;

    /// <summary>Throws if the reference networks do not fit.</summary>
    /// <param name="memory">Bytes of memory that this process may use.</param>
    /// <param name="disk">Free bytes on the disk.</param>
    /// <param name="folder">The folder on it, as the user named it.</param>
    /// <exception cref="LiveRunException">They do not.</exception>
    public static void RequireRoom(long memory, long disk, string folder)
    {
        if (memory < MemoryNeeded)
            throw new LiveRunException($"the reference networks need {Text(MemoryNeeded)} of memory, and this process may use "
                + $"{Text(memory)}; raise its limit, or use `calibrate --quick`.") { IsRefusal = true };
        if (disk < DiskNeeded)
            throw new LiveRunException($"the reference networks need {Text(DiskNeeded)} on the disk of {folder}, which has "
                + $"{Text(disk)} free; free some space, or name another folder with `calibrate --dir`.") { IsRefusal = true };

        static string Text(long bytes) => ProcessBudget.Text(new ByteCount(bytes));
    }

    /// <summary>Runs the networks in about a given time.</summary>
    /// <exception cref="LiveRunException">One of them failed.</exception>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public IReadOnlyList<(ExperimentDefinition Experiment, LiveOutcome Seen)> Run(IReadOnlyList<ReferenceNetwork> networks, TimeSpan time)
    {
        var schedule = new ReferenceSchedule(networks, time.TotalSeconds);
        var runs = new Attempt[networks.Count];
        for (int i = 0; i < runs.Length; i++)
            runs[i] = Timed(schedule.Next(), $"Reference network {i + 1} of {networks.Count}");
        foreach (int i in Enumerable.Range(0, runs.Length).Where(i => runs[i].IsDisturbed).OrderByDescending(i => runs[i].Foreign))
        {
            if (!schedule.HasTimeFor(networks[i]))
                continue;
            Attempt again = Timed(networks[i], "Disturbed, so again");
            if (again.Foreign < runs[i].Foreign)
                runs[i] = again;
        }
        _disturbed.AddRange(runs.Where(r => r.IsDisturbed).Select(r => r.Experiment.Name));
        Attempt[] repeats = [.. schedule.Repeats().Select(network => Timed(network, "There is time, so again"))];
        return [.. runs.Concat(repeats.Where(r => !r.IsDisturbed)).Select(r => (r.Experiment, r.Seen))];

        Attempt Timed(ReferenceNetwork network, string title)
        {
            long began = Stopwatch.GetTimestamp();
            Attempt attempt = Run(network, title);
            schedule.Ran(network, Stopwatch.GetElapsedTime(began));
            return attempt;
        }
    }

    /// <summary>Deletes the folder, unless an error names files in it.</summary>
    public void Dispose()
    {
        if (!_keepsFolder)
            Directory.Delete(_folder, recursive: true);
    }

    private Attempt Run(ReferenceNetwork network, string title)
    {
        _display.Say($"{title}: {network.Name}.");
        LoadedScenario scenario = Load(network);
        LiveOutcome seen;
        try
        {
            seen = LiveSession.Measure(new LiveRequest(scenario, _folder, new LiveArguments(false, null, null), _display), _cancellation);
        }
        catch (LiveRunException problem)
        {
            _keepsFolder = problem.Evidence.Count > 0;
            throw new LiveRunException(Failed(network, problem.Message), problem) { IsRefusal = true };
        }
        _cancellation.ThrowIfCancellationRequested();
        if (seen.Result.Safety.Violations is [var violation, ..])
            throw new LiveRunException(Failed(network, $"{violation}.")) { IsRefusal = true };
        // Under overload, most transactions of the window may still be open at the end, so a run need not have a median.
        if (seen.Result.Throughput.Final == 0)
            throw new LiveRunException(Failed(network, "nothing became final.")) { IsRefusal = true };
        return new Attempt(scenario.Experiment, seen);
    }

    private static string Failed(ReferenceNetwork network, string cause) =>
        $"the reference network `{network.Name}` failed: {cause} No table was written. Calibrate again when the machine is idle, "
        + "or use `calibrate --quick`.";

    private LoadedScenario Load(ReferenceNetwork network, params string[] overrides)
    {
        string file = Path.Combine(_folder, $"{network.Name}.yaml");
        File.WriteAllText(file, network.Yaml(Environment.ProcessorCount) + "costs: costs.yaml\n");
        ScenarioReading reading = ScenarioReader.Read(file, overrides);
        return reading.IsValid
            ? new LoadedScenario(file, overrides, reading.Experiment, reading)
            : throw new InvalidOperationException($"The reference network {network.Name} is invalid: {reading.Errors[0]}");
    }

    private sealed record Attempt(ExperimentDefinition Experiment, LiveOutcome Seen)
    {
        public double Foreign => Seen.ForeignShare;

        public bool IsDisturbed => Foreign > ForeignLoad.ShareMax;
    }
}
