using Aurigraph.Calibration.Machines;
using Aurigraph.Calibration.Projection;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Testbed.Speed;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>Chooses the slowdown of a run on emulated hardware. The budgets limit what the nodes do, so the machine needs room only for
/// the load that the design commits, however much it is offered.</summary>
public static class SlowMotion
{
    /// <summary>Guess: the kernel, the emulation and cold caches add this much to the work of the nodes.</summary>
    private const double Overhead = 1.5;

    /// <summary>The model of demand needs some load; this is as good as none.</summary>
    private const double TpsMin = 1e-3;

    private const int SpeedSamples = 2_000;

    /// <summary>The speed of this machine now; it takes about half a second. 1 is the reference core.</summary>
    public static double SpeedNow()
    {
        var kernel = new SpeedKernel();
        return Quantile.Median([.. Enumerable.Range(0, SpeedSamples).Select(_ => kernel.Sample())]);
    }

    /// <summary>Returns a design on cores of a given speed, whatever its <c>machine</c> says. A cost table without a speed is taken to be
    /// for the reference core.</summary>
    public static ExperimentDefinition AtSpeed(ExperimentDefinition design, double speed)
    {
        ArgumentNullException.ThrowIfNull(design);
        CostTable ofTable = design.Costs.OnCoresOfSpeed(1 / design.Machine.CoreSpeed, 1 / design.Machine.CryptoSpeed);
        return new SpeedChange(speed / (ofTable.MachineSpeed ?? 1)).On(design with { Costs = ofTable, Machine = new(1, 1, 0) });
    }

    /// <summary>The smallest whole factor at which a machine has room for a design; at least 1.</summary>
    /// <param name="design">The design at full size, with the costs of that machine.</param>
    /// <param name="machineCores">The cores of the machine.</param>
    public static double Factor(ExperimentDefinition design, int machineCores)
    {
        ArgumentNullException.ThrowIfNull(design);
        double tps = Math.Max(TpsMin, Math.Min(PilotLoad.PeakTps(design), CeilingLadder.Lowest(design)?.Tps ?? double.MaxValue));
        var demand = CpuDemand.Of(design with { Workload = design.Workload with { ClientHost = ProjectedScenario.HostId } }, tps);
        NodeCosts costs = design.Costs.Node;
        double idle = design.Deployment.Containers.Sum(c =>
            (c.Processes * costs.Of(NodeCost.IdlePerProcess)) + (c.Nodes.Count * costs.Of(NodeCost.IdlePerNode))) / 1e9;
        double share = Overhead * (demand.Nodes + demand.Driver) / machineCores;
        return SlowdownRule.For(1, share, idle / machineCores, SlowdownRule.BudgetOf(design));
    }
}
