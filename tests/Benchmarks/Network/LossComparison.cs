using System.ComponentModel;
using System.Globalization;
using System.Net.Sockets;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Network;

/// <summary>Compares the model of packet loss with TCP connections whose packets the kernel drops. All cases run at the same time, in a
/// network namespace of their own.</summary>
internal static class LossComparison
{
    private const double FactorMax = 2;
    private static readonly double[] LatenciesMs = [1, 10];

    /// <summary>The case without loss comes first. Its delays are the latency that the model gets for the others, so that late wake-ups of
    /// this machine do not count as errors.</summary>
    private static readonly int[] LostPerThousand = [0, 1, 10, 50];

    /// <summary>Like appends, heartbeats and small batches. Connections multiply the samples of the rarer ones.</summary>
    private static readonly (int Bytes, int PerSecond, int Connections)[] Traffic = [(200, 200, 1), (200, 20, 10), (4_000, 50, 2)];

    public static int Run(string[] arguments)
    {
        int seconds = 30;
        bool isNumber = arguments.Length == 0 || int.TryParse(arguments[0], CultureInfo.InvariantCulture, out seconds);
        if (arguments.Length > 2 || !isNumber || seconds < 1)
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
        Compare(cases, Duration.FromSeconds(seconds));
        return 0;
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

    private static void Compare(List<(LossCase Case, List<(Socket Sender, Socket Receiver)> Connections)> cases, Duration time)
    {
        var draws = new SeededGenerator(1);
        Task<List<double>[]>[] runs = [.. cases.Select(c => Task.WhenAll(
            c.Connections.Select(ends => c.Case.MeasureAsync(ends.Sender, ends.Receiver, time, new SeededGenerator(draws.NextUInt64())))))];
        Task.WaitAll(runs);
        Console.WriteLine("| latency | messages | loss | samples | p95 kernel | p95 model | p99 kernel | p99 model |");
        Console.WriteLine("| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        List<double> factors = [];
        EmpiricalLatency? latency = null;
        foreach ((LossCase c, Task<List<double>[]> run) in cases.Select(c => c.Case).Zip(runs))
        {
            double[] real = [.. run.Result.SelectMany(delays => delays).Order()];
            if (c.LostPerThousand == 0)
            {
                latency = new EmpiricalLatency(real.Select(Duration.FromMilliseconds));
                continue;
            }
            double[] model = [.. c.Model(latency!, new SeededGenerator(draws.NextUInt64())).Order()];
            double[] ms = [Percentile(real, 95), Percentile(model, 95), Percentile(real, 99), Percentile(model, 99)];
            factors.AddRange(ms.Chunk(2).Select(pair => pair.Max() / pair.Min()));
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"| {c.Wire.Latency.Milliseconds} ms | {c.Bytes} B, {c.PerSecond}/s | {c.LostPerThousand / 10.0} % | {real.Length} "
                + $"| {ms[0]:0.0} | {ms[1]:0.0} | {ms[2]:0.0} | {ms[3]:0.0} |"));
        }
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"Times in ms. {factors.Count(f => f <= FactorMax)} of {factors.Count} are within a factor of {FactorMax}; "
            + $"the largest is {factors.Max():0.00}."));
    }

    private static double Percentile(double[] sorted, int percent) => sorted[(int)((long)sorted.Length * percent / 100)];
}
