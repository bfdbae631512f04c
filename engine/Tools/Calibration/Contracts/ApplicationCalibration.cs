using Aurigraph.Calibration.CostTables;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Calibration.Contracts;

/// <summary>Adds the times of a user's application to a cost table, without measuring the other costs again.</summary>
public static class ApplicationCalibration
{
    private const string NewTable = "# The CPU times of an application. All other costs come from the reference table.\nbase: reference\n";

    private static readonly TimeSpan ComparisonTime = TimeSpan.FromSeconds(3);

    /// <summary>Times the application, and writes the times into a table.</summary>
    /// <param name="application">The application.</param>
    /// <param name="target">The table. A new one is based on the reference table. Null to write nothing.</param>
    /// <param name="cancellation">Cancels the measurement.</param>
    /// <exception cref="FaultyApplicationException">The application cannot be timed.</exception>
    /// <exception cref="CostTableTargetException">The table cannot be written.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static ApplicationCosts Run(HostedApplication application, CostTableTarget? target, CancellationToken cancellation)
    {
        ApplicationCosts costs = ApplicationTiming.Of(application, cancellation);
        if (target is null)
            return costs;
        CostTableContent? existing = CostTableFile.TryRead(Path.GetFullPath(target.Path), out CostTableContent? read, out _) ? read : null;
        costs = ForMachineOf(existing ?? CostTableFile.Reference, costs, cancellation);
        target.Write(CostTableFile.WithApplication(File.Exists(target.Path) ? File.ReadAllText(target.Path) : NewTable, costs)
            ?? throw new CostTableTargetException($"--out {target.Path}: the times cannot be added to this file, and it was not changed. " +
                "Begin each key of the table on a line of its own, or name another file."));
        return costs;
    }

    /// <summary>All times in a table must describe one machine, because <c>machine.coreSpeed</c> divides them all. But the kernels say
    /// little about the user's code, so the conversion never shortens a measured time.</summary>
    private static ApplicationCosts ForMachineOf(CostTableContent table, ApplicationCosts costs, CancellationToken cancellation)
    {
        bool isComparable = CostTableFile.Reference.Kernel.Keys.All(table.Kernel.ContainsKey);
        if (!isComparable || table.Machine == CalibratedTable.MachineText(ThisMachine.Environment))
            return costs;
        MeasuredMachine here = MachineComparison.Run(table.Kernel, ComparisonTime, _ => { }, cancellation);
        return here.CoreSpeed <= 1 ? costs : costs with
        {
            Factor = CalibratedTable.Rounded(here.CoreSpeed),
            Uncertainty = Math.Round(Math.Min((costs.Uncertainty ?? 0) + here.Uncertainty, CostTable.UncertaintyMax), 2),
            Source = $"{costs.Source}; the factor converts to the table's machine",
        };
    }
}
