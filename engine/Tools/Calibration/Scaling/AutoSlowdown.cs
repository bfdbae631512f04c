using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>Finds the smallest slowdown at which this machine carries a live run. An estimate gives a first factor. Then a short pilot runs
/// the real nodes at that factor and the highest load, and the CPU time that they use decides.</summary>
public sealed class AutoSlowdown
{
    /// <summary>A run that is estimated to need less of the cores at full speed needs no pilot.</summary>
    private const double SmallShare = 0.25;

    /// <summary>A pilot that uses more of the cores and falls behind wanted still more, so it is repeated at a larger factor.</summary>
    private const double SaturatedShare = 0.85;

    private const int PilotsMax = 3;

    // Real times. Processes compile code during the warm-up.
    private static readonly Duration IdleTime = Duration.FromSeconds(2);
    private static readonly Duration Warmup = Duration.FromSeconds(8);
    private static readonly Duration Window = Duration.FromSeconds(8);

    private readonly LoadedScenario _fullSpeed;
    private readonly string _output;
    private readonly MachineFit _fit;
    private readonly double? _forHardware;

    /// <summary>Samples this machine for about half a second.</summary>
    /// <param name="scenario">The scenario. A slowdown that it has is ignored.</param>
    /// <param name="output">Folder for the results. Pilots write there, and leave nothing.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public AutoSlowdown(LoadedScenario scenario, string output)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        _fullSpeed = scenario.Experiment.Live.Slowdown == 1 ? scenario : Slowed(scenario, 1);
        _output = output;
        _fit = MachineFit.Of(_fullSpeed.Experiment, output);
        _forHardware = scenario.Experiment.Live.EmulateHardware
            ? SlowMotion.Factor(SlowMotion.AtSpeed(_fullSpeed.Experiment, SlowMotion.SpeedNow()), _fit.MachineCores) : null;
    }

    /// <summary>The scenario at the estimated factor.</summary>
    /// <exception cref="LiveRunException">The run would take more than a day.</exception>
    public LoadedScenario Estimated => At(_forHardware ?? _fit.Factor);

    /// <summary>Returns the scenario with the factor among its overrides.</summary>
    /// <param name="live">Options of the live run.</param>
    /// <param name="display">Shows the pilots and the choice.</param>
    /// <param name="cancellation">Cancels the pilots.</param>
    /// <exception cref="LiveRunException">A pilot failed, no pilot was carried, or the run would take more than a day.</exception>
    /// <exception cref="OperationCanceledException">A pilot was cancelled.</exception>
    public LoadedScenario Choose(LiveArguments live, IProgressDisplay display, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(display);
        // A window shorter than a heartbeat would not see the work of the nodes.
        bool needsPilot = _fit.Cores / _fit.MachineCores > SmallShare && Estimated.Experiment.Consensus.Heartbeat < Window;
        (double forCores, string basis) = _forHardware is { } emulated ? (emulated, "this machine has room for what the design commits")
            : needsPilot ? Measure(live, display, cancellation)
            : (_fit.Factor, $"the run needs an estimated {NumberFormat.Short(_fit.Cores)} of {_fit.MachineCores} cores at full speed");
        (double Factor, string Reason)[] needs =
        [
            (forCores, basis),
            (_fit.DiskFactor, "the syncs of this disk need it"),
            (SlowdownRule.ForRestarts(_fullSpeed.Experiment), "a process needs real time to start again"),
        ];
        (double factor, string reason) = needs.MaxBy(need => need.Factor);
        LoadedScenario chosen = At(factor);
        display.Say(FormattableString.Invariant($"--slowdown {factor}: {reason}. ")
            + $"The load takes {NumberFormat.Span(chosen.Experiment.LoadTime.Seconds)}.");
        return chosen;
    }

    private (double Factor, string Basis) Measure(LiveArguments live, IProgressDisplay display, CancellationToken cancellation)
    {
        double factor = _fit.Factor;
        for (int pilots = 1; ; pilots++, factor *= 2)
        {
            display.Say(FormattableString.Invariant($"A pilot at --slowdown {factor} measures what the nodes need on this machine."));
            LoadedScenario scenario = At(factor);
            ExperimentDefinition pilot = PilotLoad.Of(scenario.Experiment, 1, Duration.Zero, Warmup, Window);
            LiveOutcome seen = LiveSession.Measure(
                new LiveRequest(scenario, _output, live.ForPilot, display) { Experiment = pilot, Idle = IdleTime }, cancellation);
            cancellation.ThrowIfCancellationRequested();
            double cores = seen.Usage.Nodes(Warmup, Warmup + Window) + seen.Usage.Driver(Warmup, Warmup + Window);
            double share = cores / _fit.MachineCores;
            string basis = FormattableString.Invariant($"a pilot at {factor} used {cores:0.00} of {_fit.MachineCores} cores, ")
                + FormattableString.Invariant($"and {seen.Usage.IdleCores:0.00} without load");
            Throughput rates = seen.Result.Throughput;
            if (share < SaturatedShare || rates.CommittedTps >= LoadShares.CarriedBriefly * rates.OfferedTps)
            {
                double budget = SlowdownRule.BudgetOf(scenario.Experiment);
                return (SlowdownRule.For(factor, share, seen.Usage.IdleCores / _fit.MachineCores, budget), basis);
            }
            display.Say($"The pilot fell behind: {basis}.");
            if (pilots == PilotsMax)
                throw new LiveRunException($"--slowdown auto: this machine did not carry the nodes: {basis}. " +
                    "Use fewer nodes or a larger machine, or name a factor.") { IsRefusal = true };
        }
    }

    private LoadedScenario At(double factor) => factor == 1 ? _fullSpeed : Slowed(_fullSpeed, factor);

    private static LoadedScenario Slowed(LoadedScenario scenario, double factor)
    {
        string[] overrides = [.. scenario.Overrides, FormattableString.Invariant($"live.slowdown={factor}")];
        ScenarioReading reading = ScenarioReader.Read(scenario.File, overrides);
        return reading.IsValid ? new LoadedScenario(scenario.File, overrides, reading.Experiment, reading)
            : throw new LiveRunException(FormattableString.Invariant($"--slowdown auto: this machine needs a factor of {factor} ")
                + $"for this load; a lower load needs less. Refused: {reading.Errors[0].Message}.") { IsRefusal = true };
    }
}
