using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Sessions;

/// <summary>What a <see cref="LiveSession"/> runs, and who watches it.</summary>
/// <param name="Scenario">The scenario that node processes read.</param>
/// <param name="Output">Folder for the results.</param>
/// <param name="Live">Options of the live run.</param>
/// <param name="Display">Shows the progress and what nodes report.</param>
public sealed record LiveRequest(LoadedScenario Scenario, string Output, LiveArguments Live, IProgressDisplay Display)
{
    /// <summary>The experiment of the scenario, or a variant of it with another load and other faults. It must have the network of the
    /// scenario, unless all nodes run in this process.</summary>
    public ExperimentDefinition Experiment { get; init; } = Scenario.Experiment;

    /// <summary>Folder for the files of the nodes: that of <see cref="LiveArguments.Keep"/>, or else a hidden one in the output. Unless
    /// it is to be kept, it is deleted, except for files that an error names.</summary>
    public string NodeFolder { get; init; } =
        Path.GetFullPath(Live.Keep ?? Path.Combine(Output, $".{Scenario.Experiment.Name}-live-{Environment.ProcessId}"));

    /// <summary>How long the nodes run without load first.</summary>
    public Duration Idle { get; init; } = Duration.Zero;

    /// <summary>Called once before the load starts; null for nothing.</summary>
    public Func<AddressBook, CancellationToken, Task>? WhileRunning { get; init; }

    /// <summary>Receives all events; null for none.</summary>
    public EventLogFile? Log { get; init; }

    /// <summary>Receives the figures of each second as the run goes on; null for none.</summary>
    public Action<RunProgress>? Observer { get; init; }
}
