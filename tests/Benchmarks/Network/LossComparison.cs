using System.ComponentModel;
using System.Globalization;
using System.Net.Sockets;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Network;

/// <summary>Compares the model of packet loss with TCP connections whose packets the kernel drops. All cases run at the same time, in a
/// network namespace of their own. Ends with 1 if a percentile of the model is off by more than a factor of 2.</summary>
internal static class LossComparison
{
    private const double FactorMax = 2;
    private static readonly double[] LatenciesMs = [1, 10];
    private static readonly int[] LostPerThousand = [1, 10, 50];

    /// <summary>Like appends, heartbeats and small batches. Connections multiply the samples of the rarer ones.</summary>
    private static readonly (int Bytes, int PerSecond, int Connections)[] Traffic = [(200, 200, 1), (200, 20, 10), (4_000, 50, 2)];

    public static int Run(string[] arguments)
    {
        int seconds = 30;
        if (arguments.Length > 2 || (arguments.Length > 0 && (!int.TryParse(arguments[0], out seconds) || seconds < 1)))
        {
            Console.Error.WriteLine("Expected: loss [SECONDS [CONGESTION_CONTROL]]. The default is `loss 30 cubic`.");
            return 2;
        }
        List<(LossCase, List<(Socket, Socket)>)> cases;
        try
        {
            cases = Connect(arguments.Length > 1 ? arguments[1] : "cubic");
        }
        catch (Exception failure) when (failure is Win32Exception or IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"Cannot set up the connections: {failure.Message}");
            Console.Error.WriteLine("This needs Linux, root, /dev/net/tun, ip, nft, and a congestion control that the kernel has.");
            return 2;
        }
        return Compare(cases, Duration.FromSeconds(seconds)) <= FactorMax ? 0 : 1;
    }

    private static List<(LossCase, List<(Socket, Socket)>)> Connect(string congestionControl)
    {
        var network = PrivateNetwork.Enter();
        MirrorWire[] wires = [.. LatenciesMs.Select((ms, number) => new MirrorWire(network, number, Duration.FromMilliseconds(ms)))];
        network.Run("nft", "add table ip lossy { chain in { type filter hook input priority 0; }; }");
        return
        [
            .. from wire in wires
               from traffic in Traffic
               from lost in LostPerThousand
               let lossCase = new LossCase(wire, traffic.Bytes, traffic.PerSecond, traffic.Connections, lost)
               select (lossCase, lossCase.Connect(network, congestionControl)),
        ];
    }

    /// <summary>Prints the table, and returns the largest factor between model and measurement.</summary>
    private static double Compare(List<(LossCase Case, List<(Socket Sender, Socket Receiver)> Connections)> cases, Duration time)
    {
        var draws = new SeededGenerator(1);
        Task<List<double>[]>[] runs = [.. cases.Select(c => Task.WhenAll(
            c.Connections.Select(ends => c.Case.MeasureAsync(ends.Sender, ends.Receiver, time, new SeededGenerator(draws.NextUInt64())))))];
        Task.WaitAll(runs);
        Console.WriteLine("| latency | messages | loss | samples | p95 kernel | p95 model | p99 kernel | p99 model |");
        Console.WriteLine("| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        List<double> factors = [];
        foreach ((LossCase c, Task<List<double>[]> run) in cases.Select(c => c.Case).Zip(runs))
        {
            double[] real = [.. run.Result.SelectMany(delays => delays).Order()];
            double[] model = [.. c.Model(new SeededGenerator(draws.NextUInt64())).Order()];
            double[] ms = [Percentile(real, 95), Percentile(model, 95), Percentile(real, 99), Percentile(model, 99)];
            factors.AddRange(ms.Chunk(2).Select(pair => pair.Max() / pair.Min()));
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"| {c.Wire.Latency.Milliseconds} ms | {c.Bytes} B, {c.PerSecond}/s | {c.LostPerThousand / 10.0} % | {real.Length} "
                + $"| {ms[0]:0.0} | {ms[1]:0.0} | {ms[2]:0.0} | {ms[3]:0.0} |"));
        }
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"Times in ms. {factors.Count(f => f <= FactorMax)} of {factors.Count} are within a factor of {FactorMax}; "
            + $"the largest is {factors.Max():0.00}."));
        return factors.Max();
    }

    private static double Percentile(double[] sorted, int percent) => sorted[(int)((long)sorted.Length * percent / 100)];
}
