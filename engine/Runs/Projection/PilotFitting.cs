using Aurigraph.Experiment;
using Aurigraph.Live.Runs;
using Aurigraph.NetworkModels;
using Aurigraph.Units;
using MathNet.Numerics.LinearRegression;

namespace Aurigraph.Runs.Projection;

/// <summary>Fits the parameters of a model of this machine, so that simulations of a pilot match its CPU time at both of its loads, and its
/// finality.</summary>
/// <remarks>CPU time is nearly linear in the cost of waking receivers and in the cost of work per byte and transaction. Two loads separate
/// the two: the number of wake-ups hardly depends on the load, because batches close by age, while work does. The latency of messages is
/// lognormal: its median is fitted to the p50 of the pilot's finality, and its sigma to the p99.</remarks>
public sealed class PilotFitting(ExperimentDefinition pilot, CostTable costs, LiveOutcome seen, CancellationToken cancellation)
{
    private const int Steps = 5;
    private const int MoreSteps = 4;
    private const double MaxSigma = 3;
    /// <summary>Plausible range of the work factor (docs/internals/design/live-node.md). CPU time beyond the range
    /// counts as wake-ups.</summary>
    internal static readonly (double Min, double Max) WorkFactors = (0.5, 2.6);
    private static readonly (double Min, double Max) WakeUps = (100, 2e6);
    private const double FirstWakeUp = 30_000;

    /// <summary>Relative change of a cost to determine its effect.</summary>
    private const double Step = 0.5;

    /// <summary>Relative error of the measured CPU time of a pilot.</summary>
    private const double MeasurementError = 0.03;

    /// <summary>Usual work factor of live nodes. It is above 1 because `calibrate` measures isolated loops, without copies, garbage
    /// collection, journals and shared caches.</summary>
    private static readonly (double Factor, double Spread) UsualWork = (2, 1);

    /// <summary>Load above which the model no longer distinguishes how busy the machine is.</summary>
    private const double UtilisationMax = 0.85;
    private static readonly Duration Shortest = Duration.FromMilliseconds(0.001);
    private static readonly Duration SimulatedTime = Duration.FromSeconds(3);

    /// <summary>Fits the parameters.</summary>
    /// <param name="whole">The scenario to project.</param>
    public PilotFit Fit(ExperimentDefinition whole)
    {
        double rate = whole.Workload.MeanRate(whole.Warmup, whole.LoadTime);
        Duration from = pilot.Warmup, middle = from + PilotRun.StageTime, until = pilot.LoadTime;
        Stage low = Of(from, middle), high = Of(middle, until);
        var fit = new PilotFit
        {
            WakeUpNs = FirstWakeUp,
            WorkFactor = 1,
            Latency = new ConstantLatency(Duration.FromMilliseconds(0.05)),
            IdleCores = seen.Usage.IdleCores,
            DriverCores = (low.Driver + high.Driver) / 2,
        };
        // The number of messages depends slightly on their latency, so both are fitted twice.
        fit = FitCosts(fit, low, high);
        fit = FitLatency(fit, 0.1, 0.5, Steps);
        fit = FitCosts(fit, low, high);
        if (seen.Result.Finality.P50 is { } median && Simulated(fit with { Latency = new ConstantLatency(Shortest) })?.Median > median)
            fit = SetAside(fit, median, low, high);
        fit = fit.Latency is LognormalLatency { Median: var typical, Sigma: var sigma }
            ? FitLatency(fit, typical.Milliseconds, sigma, MoreSteps) : FitLatency(fit, 0.1, 0.5, MoreSteps);
        (double besideLow, double besideHigh) = Beside(fit, low, high);
        fit = fit with
        {
            BesideCores = fit.BesideCores == 0 ? 0 : Beyond(besideLow, besideHigh),
            DriverCores = Beyond(low.Driver, high.Driver),
        };
        double taken = CoresAt(whole, new Stage(rate, 0, fit.DriverCores), fit) + fit.BackgroundCores + fit.DriverCores;
        return Crowded(fit with { Busy = (BusyIn(low, high), Math.Min(1, taken / Environment.ProcessorCount)) });

        double Beyond(double atLow, double atHigh) =>
            Math.Max(atLow, atLow + ((atHigh - atLow) * (rate - low.Rate) / (high.Rate - low.Rate)));
    }

    /// <summary>Share of the machine that was busy in the pilot, weighted by transactions, because the measured latency is that of their
    /// messages.</summary>
    private double BusyIn(Stage low, Stage high)
    {
        double Cores(Stage s) => s.Nodes + s.Driver + seen.Usage.IdleCores;
        return Math.Min(1, ((Cores(low) * low.Rate) + (Cores(high) * high.Rate)) / (low.Rate + high.Rate) / Environment.ProcessorCount);
    }

    /// <summary>Adjusts the latency to the projected load, because woken threads wait longer for a core on a busier machine. Latency grows
    /// like the response time of a queue with m servers (M/M/m), about 1 / (1 - busy^m), which is exact for one and two servers (Gunther's
    /// approximation).</summary>
    private static PilotFit Crowded(PilotFit fit)
    {
        double growth = Math.Max(1, Response(fit.Busy.Projected) / Response(fit.Busy.InPilot));
        return fit.Latency is LognormalLatency latency
            ? fit with { Latency = new LognormalLatency(latency.Median * growth, latency.Sigma) } : fit;
    }

    private static double Response(double busy) => 1 / (1 - Math.Pow(Math.Min(UtilisationMax, busy), Environment.ProcessorCount));

    /// <summary>Moves CPU time from wake-ups to background work. This is necessary if the simulation is slower than the pilot even without
    /// latency: some of the CPU time then delays no message.</summary>
    private PilotFit SetAside(PilotFit fit, double median, Stage low, Stage high)
    {
        for (int step = 0; step < Steps; step++)
        {
            fit = fit with { WakeUpNs = Math.Max(WakeUps.Min, fit.WakeUpNs * 0.6) };
            (double besideLow, double besideHigh) = Beside(fit, low, high);
            fit = fit with { BesideCores = Math.Max(1e-6, (besideLow + besideHigh) / 2) };
            if (Simulated(fit with { Latency = new ConstantLatency(Shortest) })?.Median < median * 0.95)
                break;
        }
        return fit;
    }

    private (double Low, double High) Beside(PilotFit fit, Stage low, Stage high)
    {
        double[] cores = [.. new[] { low, high }.AsParallel().AsOrdered().Select(s => Math.Max(0, s.Nodes - CoresAt(s, fit)))];
        return (cores[0], cores[1]);
    }

    private Stage Of(Duration from, Duration until) => new(
        pilot.Workload.MeanRate(from, until), Math.Max(0.001, seen.Usage.Nodes(from, until) - seen.Usage.IdleCores),
        seen.Usage.Driver(from, until));

    /// <summary>Improves the two costs by least squares over both loads and the usual work factor. The latter is needed because the loads
    /// do not separate the costs if the number of messages grows with the load.</summary>
    private PilotFit FitCosts(PilotFit fit, Stage low, Stage high)
    {
        PilotFit[] tried = [fit, fit with { WakeUpNs = fit.WakeUpNs * (1 + Step) }, fit with { WorkFactor = fit.WorkFactor * (1 + Step) }];
        Stage[] stages = [low, high];
        double[][] cores = [.. ParallelEnumerable.Range(0, tried.Length * 2).AsOrdered().Select(i => CoresAt(stages[i % 2], tried[i / 2]))
            .ToArray().Chunk(2)];
        // For each load: the effect of a step in either cost, and the missing CPU time, relative to the measurement error.
        (double Error, double[] Steps, double Missing)[] known = stages.Select((s, i) => (Error: MeasurementError * s.Nodes,
            Steps: new[] { cores[1][i] - cores[0][i], cores[2][i] - cores[0][i] }, Missing: s.Nodes - cores[0][i]))
            .Append((Error: UsualWork.Spread, Steps: [0, fit.WorkFactor * Step], Missing: UsualWork.Factor - fit.WorkFactor)).ToArray();
        double[] steps = MultipleRegression.QR([.. known.Select(k => k.Steps.Select(s => s / k.Error).ToArray())],
            [.. known.Select(k => k.Missing / k.Error)]);
        double most = ((WorkFactors.Max / fit.WorkFactor) - 1) / Step;
        double wakeUps = steps[1] <= most
            ? steps[0]
            : MultipleRegression.QR([.. known.Select(k => new[] { k.Steps[0] / k.Error })],
                [.. known.Select(k => (k.Missing - (k.Steps[1] * most)) / k.Error)])[0];
        return fit with
        {
            WakeUpNs = Math.Clamp(fit.WakeUpNs * (1 + (Step * wakeUps)), WakeUps.Min, WakeUps.Max),
            WorkFactor = Math.Clamp(fit.WorkFactor * (1 + (Step * steps[1])), WorkFactors.Min, WorkFactors.Max),
        };
    }

    /// <summary>Fits median and sigma of the latency to the finality of the pilot, step by step. Each step corrects only part of the
    /// difference, because late messages also delay others.</summary>
    private PilotFit FitLatency(PilotFit fit, double typical, double sigma, int steps)
    {
        if (seen.Result.Finality is not { P50: { } median, P99: { } late }
            || Simulated(fit with { Latency = new ConstantLatency(Shortest) }) is not { } without)
            return fit;
        PilotFit best = fit with { Latency = new ConstantLatency(Shortest) };
        double bestError = Error(without);
        for (int step = 0; step < steps; step++)
        {
            PilotFit tried = fit with { Latency = new LognormalLatency(Duration.FromMilliseconds(typical), sigma) };
            if (Simulated(tried) is not { } now)
                return best;
            if (Error(now) < bestError)
                (best, bestError) = (tried, Error(now));
            typical = Math.Clamp(typical * Turn(median - without.Median, now.Median - without.Median), Shortest.Milliseconds, 50);
            sigma = Math.Clamp(sigma + (0.6 * Math.Log(Turn(late - median, now.Late - now.Median))), 0, MaxSigma);
        }
        return best;

        double Error((double Median, double Late) simulated) =>
            (2 * Math.Abs(Math.Log(simulated.Median / median))) + Math.Abs(Math.Log(simulated.Late / late));

        static double Turn(double wanted, double got) => Math.Pow(Math.Clamp(Math.Max(wanted, 0.01) / Math.Max(got, 0.01), 0.2, 5), 0.7);
    }

    private (double Median, double Late)? Simulated(PilotFit fit) =>
        new LiveProjection(pilot, costs, fit).Simulate(cancellation).Finality is { P50: { } median, P99: { } late } ? (median, late) : null;

    /// <summary>Cores that the nodes use at the load of a stage, beyond those without load.</summary>
    private double CoresAt(Stage stage, PilotFit fit) => CoresAt(pilot, stage, fit);

    private double CoresAt(ExperimentDefinition experiment, Stage stage, PilotFit fit)
    {
        var rate = new Rate(stage.Rate);
        ExperimentDefinition steady = experiment with
        {
            Warmup = pilot.Warmup,
            Duration = SimulatedTime,
            Faults = [],
            Workload = experiment.Workload with { Stages = [new LoadStage(Duration.Zero, pilot.Warmup + SimulatedTime, rate, rate)] },
        };
        PilotFit there = fit with { DriverCores = stage.Driver };
        Deployment machine = LiveProjection.OnThisMachine(steady, costs, there).Deployment;
        return new LiveProjection(steady, costs, there)
            .Simulate(cancellation).Nodes.Sum(n => n.CpuUtilisation * machine.ContainerOf(n.Id).CoreQuota);
    }

    /// <summary>A part of the pilot with constant load.</summary>
    /// <param name="Rate">Transactions offered per second.</param>
    /// <param name="Nodes">Cores that the nodes used, beyond those without load.</param>
    /// <param name="Driver">Cores that the driver used.</param>
    private sealed record Stage(double Rate, double Nodes, double Driver);
}
