using System.Diagnostics;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Worlds;
using ScottPlot;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures whole runs in a warm process: the cost against the number of nodes and against the load. The cost per batch is that of
/// its whole path, from admission to the last observer.</summary>
internal static class ScaleStudy
{
    private const string Sample = "samples/scale/nodes-1000.yaml";
    private const int BareEvents = 10_000_000;

    private static readonly int[] Nodes = [100, 250, 500, 1_000, 2_000];
    private static readonly int[] ThousandsPerSecond = [10, 25, 50, 100, 200, 400];

    /// <summary>Prints a table, and draws two charts into a folder.</summary>
    public static void Run(string folder)
    {
        Directory.CreateDirectory(folder);
        var bare = new BareLoop(1_000);
        bare.Run(BareEvents);
        Measure(250, 100);
        var watch = Stopwatch.StartNew();
        bare.Run(BareEvents);
        Console.WriteLine($"Baseline: {watch.Elapsed.TotalNanoseconds / BareEvents:0} ns per event of a bare heap loop.");
        Console.WriteLine("| Nodes | Load | Deliveries | Seconds | ns per delivery | Bytes per event | Events per batch | us per batch |");
        Console.WriteLine("|---|---|---|---|---|---|---|---|");
        Draw(Path.Combine(folder, "cost-by-nodes.png"), "More nodes, at 25K transactions a second",
            [.. Nodes.Select(nodes => ($"{nodes:N0}", Print(Measure(nodes, 25))))]);
        Draw(Path.Combine(folder, "cost-by-load.png"), "More transactions a second, on 100 nodes",
            [.. ThousandsPerSecond.Select(load => ($"{load}K", Print(Measure(100, load))))]);
    }

    private static (Coordinates Cost, string Row) Measure(int nodes, int load)
    {
        ScenarioReading reading = ScenarioReader.Read(Sample,
        [
            "deployment.containers[0].count=20", "deployment.containers[1].count=20", $"deployment.containers[2].count={nodes - 40}",
            "batching.maxTransactions=100", $"workload.stages[0].rate={load}K/s",
        ]);
        if (!reading.IsValid)
            throw new InvalidOperationException($"{reading.Errors[0]}. Start the study in the root of the repository.");
        GC.Collect();
        long allocated = GC.GetAllocatedBytesForCurrentThread();
        var watch = Stopwatch.StartNew();
        SimulationOutcome outcome = SimulationRun.Execute(reading.Experiment, new RunIdentity("", new MachineEnvironment("", "", 1, "")));
        TimeSpan time = watch.Elapsed;
        allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
        long deliveries = outcome.Blocks.Sum(b => (long)b.Deliveries);
        WallClock wall = outcome.Result.Wall;
        return (new Coordinates(deliveries / 1e6, time.TotalSeconds),
            $"| {nodes:N0} | {load}K/s | {deliveries:N0} | {time.TotalSeconds:0.00} | {time.TotalNanoseconds / deliveries:N0} | " +
            $"{allocated / wall.Events} | {wall.Events / wall.CommittedBatches:N0} | " +
            $"{time.TotalMicroseconds / wall.CommittedBatches:N0} |");
    }

    private static Coordinates Print((Coordinates Cost, string Row) run)
    {
        Console.WriteLine(run.Row);
        return run.Cost;
    }

    private static void Draw(string file, string title, (string Label, Coordinates Cost)[] runs)
    {
        using var plot = new Plot();
        Coordinates[] points = [.. runs.Select(r => r.Cost)];
        double right = points.Max(p => p.X);
        ScottPlot.Plottables.LinePlot linear = plot.Add.Line(0, 0, right, right * points[0].Y / points[0].X);
        (linear.Color, linear.LinePattern, linear.LegendText) = (Colors.Gray, LinePattern.Dashed, "linear from the smallest run");
        plot.Add.Scatter(points, Colors.SteelBlue).LegendText = "measured";
        foreach ((string label, Coordinates cost) in runs)
            plot.Add.Text(label, cost).Alignment = Alignment.LowerRight;
        plot.Title(title);
        plot.XLabel("deliveries, millions");
        plot.YLabel("seconds");
        plot.ShowLegend(Alignment.UpperLeft);
        plot.SavePng(file, 640, 420);
    }
}
