using Aurigraph.Calibration.Contracts;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.ReferenceRuns;
using Aurigraph.Calibration.Machines;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Testbed;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Calibrates this machine: times single operations, runs the reference networks live, and fits the costs to them.</summary>
/// <param name="Result">The costs.</param>
/// <param name="Notes">Sentences on how well the costs are known.</param>
/// <param name="Warnings">Sentences on why the calibration should be repeated; empty if nothing speaks for that.</param>
public sealed record MachineCalibration(CalibrationResult Result, IReadOnlyList<string> Notes, IReadOnlyList<string> Warnings)
{
    /// <summary>Guess: above this mean error of the fit, something disturbed the runs.</summary>
    private const double NoisyError = 0.2;

    private static readonly string Signatures = CostKey.VerifySignature.Name;
    private static readonly string Ed25519 = $"{Signatures}.{CostTableFile.KeyOf(SignatureScheme.Ed25519)}";

    /// <summary>Runs a calibration.</summary>
    /// <param name="networks">The reference networks to run, at least one.</param>
    /// <param name="effort">The time for each part.</param>
    /// <param name="folder">A folder on the disk to measure. All files written there are deleted.</param>
    /// <param name="display">Shows the progress.</param>
    /// <param name="cancellation">Cancels the calibration.</param>
    /// <exception cref="LiveRunException">The machine is too small, or a reference network failed. The message has the remedy.</exception>
    /// <exception cref="FaultyApplicationException">The user's application cannot be timed.</exception>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="OperationCanceledException">The calibration was cancelled.</exception>
    public static MachineCalibration Run(IReadOnlyList<ReferenceNetwork> networks, CalibrationEffort effort, string folder,
        IProgressDisplay display, CancellationToken cancellation)
    {
        ReferenceRunner.RequireRoom(ThisMachine.Memory, new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace, folder);
        ApplicationCosts? application = HostedApplication.Current is { } own ? ApplicationTiming.Of(own, cancellation) : null;
        CalibrationResult timed;
        using (var progress = new CalibrationProgressLine(display))
            timed = new Calibrator(effort, progress.Show, cancellation).Run(folder) with { Application = application };
        double yield = SiblingThreads.Yield();
        using var runner = new ReferenceRunner(TableOf(timed), folder, display, cancellation);
        IReadOnlyList<(ExperimentDefinition Experiment, LiveOutcome Seen)> runs = runner.Run(networks, effort.NetworkTime);
        display.Say("Fitting the costs.");
        var speed = CalibratedSpeed.Of([.. runs.Select(r => (r.Seen.Result.MachineSpeed?.Relative, CoresOf(r.Seen)))]);
        ReferenceRun[] observed = [.. runs.Select(r => ReferenceRun.Of(r.Experiment, r.Seen) with
        {
            Speed = SpeedChange.Between(speed?.Median, r.Seen.Result.MachineSpeed?.Relative) ?? SpeedChange.None,
        })];
        var fit = ReferenceCosts.Of(observed, runner.Costs, cancellation);
        double busiest = runs.Max(r => CoresOf(r.Seen)) / Environment.ProcessorCount;
        return Of(timed with { Speed = speed }, fit, new SiblingEffect(yield, busiest), runner.Disturbed);

        static double CoresOf(LiveOutcome seen) => seen.Result.Containers.Sum(c => c.CpuUtilisation * c.Cores);
    }

    /// <summary>Runs a full calibration, or a short one with those reference networks that have the costs of an experiment.</summary>
    internal static MachineCalibration For(
        ExperimentDefinition? experiment, string folder, IProgressDisplay display, CancellationToken cancellation) =>
        Run([.. ReferenceNetwork.All.Where(n => experiment is null || n.IsNeededFor(experiment))],
            experiment is null ? CalibrationEffort.Full : CalibrationEffort.Short, folder, display, cancellation);

    /// <summary>The costs as a table of today.</summary>
    /// <param name="name">Name of the table.</param>
    /// <param name="machine">The machine that was measured.</param>
    public CostTableContent Table(string name, MachineEnvironment machine) =>
        CalibratedTable.Of(Result, CostTableFile.Reference, name, DateTime.UtcNow, machine);

    /// <summary>Puts fitted costs in the place of timed ones. Only Ed25519 runs live, so the other schemes get its factor.</summary>
    internal static CalibrationResult Combined(CalibrationResult timed, IReadOnlyList<MeasuredCost> fitted)
    {
        MeasuredCost? signatures = fitted.FirstOrDefault(c => c.Key == Signatures);
        double factor = signatures is null ? 1 : signatures.Value / timed.Costs.First(c => c.Key == Ed25519).Value;
        return timed with
        {
            Costs =
            [
                .. timed.Costs.Where(t => fitted.All(f => f.Key != t.Key)).Select(t =>
                    signatures is null || !t.Key.StartsWith(Signatures, StringComparison.Ordinal) ? t : t with
                    {
                        Value = t.Value * factor,
                        Uncertainty = Math.Max(t.Uncertainty, signatures.Uncertainty),
                        Source = FormattableString.Invariant($"{t.Source}; times {factor:0.00}, as fitted for Ed25519 in live networks"),
                    }),
                .. fitted.Where(f => f != signatures),
            ],
        };
    }

    private static MachineCalibration Of(
        CalibrationResult timed, ReferenceCosts fit, SiblingEffect siblings, IReadOnlyList<string> disturbed)
    {
        CalibrationResult result = siblings.AddTo(Combined(timed, fit.Costs));
        double error = fit.Residuals.Average(residual => Math.Abs(residual.Share));
        (string Name, double Share) worst = fit.Residuals.MaxBy(residual => Math.Abs(residual.Share));
        List<string> notes =
        [
            $"The costs explain {fit.Residuals.Count} CPU times of the reference networks within {Percent(error)} on average; "
                + $"worst: {worst.Name}, {Percent(Math.Abs(worst.Share))}.",
            siblings.Note,
        ];
        if (result.Speed is { } speed)
            notes.Add(speed.Note);
        if (fit.Unsettled.Count > 0)
            notes.Add("The networks cannot separate these costs from others, so only the sums are reliable: "
                + $"{string.Join(", ", fit.Unsettled)}.");
        const string Again = "The costs are inaccurate; measure again when the machine is idle.";
        List<string> warnings = [];
        if (timed.Rounds < CalibrationResult.RoundsOfBusyMachine)
            warnings.Add($"The machine was slow or busy, so only {timed.Rounds} rounds were measured instead of at least "
                + $"{CalibrationResult.RoundsOfBusyMachine}. {Again}");
        if (disturbed.Count > 0)
            warnings.Add($"Other programs or virtual machines took CPU time while these networks ran: "
                + $"{string.Join(", ", disturbed)}. {Again}");
        if (error > NoisyError)
            warnings.Add($"The machine was too noisy: the reference networks disagree by {Percent(error)} on average. {Again}");
        if (result.Speed?.Warning is { } drifted)
            warnings.Add(drifted);
        return new MachineCalibration(result, notes, warnings);
    }

    private static string TableOf(CalibrationResult timed) => CalibratedTable.Text(
        CalibratedTable.Of(timed, CostTableFile.Reference, CalibratedTable.DefaultName, DateTime.UtcNow, ThisMachine.Environment));

    private static string Percent(double share) => FormattableString.Invariant($"{share * 100:0} %");
}
