using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Driving;

/// <summary>Sends a load to nodes that run elsewhere: connects, submits each transaction when it is due, and waits for open
/// answers.</summary>
public static class DriveSession
{
    private const double PreparedBytesMax = 500e6;
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);
    private static readonly Duration Lead = Duration.FromMilliseconds(500);

    /// <summary>Whoever starts a driver expects the load soon, and its end after the stated time.</summary>
    private static readonly Duration PreparingMax = Duration.FromSeconds(3);

    /// <summary>Sends the load.</summary>
    /// <param name="order">The request.</param>
    /// <param name="display">Shows the progress and what the driver reports.</param>
    /// <param name="cancellation">Cancels the load.</param>
    /// <returns>The measurements, and whether the run was cancelled.</returns>
    /// <exception cref="ConnectionException">A node cannot be reached or refuses the driver.</exception>
    public static async Task<(DriverFigures Figures, bool Partial)> RunAsync(
        DriveRequest order, IProgressDisplay display, CancellationToken cancellation)
    {
        ExperimentDefinition experiment = order.Experiment;
        var driver = new LoadDriver(experiment, ScenarioDigest.Of(order.Scenario.Reading.ResolvedYaml), order.Targets, null, order.Driver,
            display.Alert);
        await using (driver)
        {
            bool partial = false;
            try
            {
                await driver.ConnectAsync(cancellation);
                await driver.WarmUpAsync(display.Alert, cancellation);
                if (driver.Prepare(Prepared(experiment), PreparingMax) is { } shortage)
                    display.Alert(shortage);
                VirtualTime start = MonotonicClock.Instance.Now + Lead;
                driver.Start(start);
                await LoadAsync(experiment, start, display, cancellation);
                driver.Finish();
                await DrainAsync(driver, experiment.Drain, cancellation);
            }
            catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
            {
                partial = true;
                driver.Stop();
            }
            return (driver.Figures(), partial);
        }
    }

    private static async Task LoadAsync(
        ExperimentDefinition experiment, VirtualTime start, IProgressDisplay display, CancellationToken cancellation)
    {
        using var progress = new ProgressLine(display, experiment, isLive: true);
        for (Duration now = Duration.Zero; now < experiment.LoadTime; now = MonotonicClock.Instance.Now - start)
        {
            progress.Show(new RunProgress(VirtualTime.Zero + Duration.Max(Duration.Zero, now)));
            await Task.Delay(Tick, cancellation);
        }
    }

    private static async Task DrainAsync(LoadDriver driver, Duration timeout, CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        while (driver.Open > 0 && waited.Elapsed.TotalSeconds < timeout.Seconds)
            await Task.Delay(Tick, cancellation);
    }

    /// <summary>Number of transactions to create and sign before the load starts, limited by memory.</summary>
    private static long Prepared(ExperimentDefinition experiment)
    {
        double load = experiment.Workload.Stages.Sum(s => (s.From.PerSecond + s.To.PerSecond) / 2 * (s.End - s.Start).Seconds);
        return (long)Math.Min(load * 1.05,
            PreparedBytesMax / experiment.TransactionBytes);
    }
}
