using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Measures how many puts the live node and etcd commit at most. Each side needs all cores for that, so they take turns, with a
/// new cluster in every round. A ratio compares two neighbouring turns.</summary>
internal static class PutComparison
{
    /// <summary>Runs all rounds, and prints a table.</summary>
    /// <exception cref="InvalidOperationException">A cluster failed.</exception>
    public static async Task RunAsync(EtcdSettings settings, CancellationToken stop)
    {
        Console.WriteLine("| round | node, puts/s | puts in an entry | etcd, puts/s | puts in an entry | node / etcd |");
        Console.WriteLine("| --- | ---: | ---: | ---: | ---: | ---: |");
        List<double> ratios = [];
        for (int round = 1; round <= settings.Rounds; round++)
        {
            PutFigures? node = await TurnAsync(settings, "node", folder => new NodeCluster(settings, folder), stop).ConfigureAwait(false);
            PutFigures? etcd = await TurnAsync(settings, "etcd", folder => new EtcdCluster(settings, folder), stop).ConfigureAwait(false);
            double? ratio = node?.PerSecond / etcd?.PerSecond;
            if (ratio is not null)
                ratios.Add(ratio.Value);
            Console.WriteLine($"| {round} | {Cells(node)} | {Cells(etcd)} | {ratio:0.00} |");
        }
        if (ratios.Count > 0)
            Console.WriteLine($"The median ratio is {ratios.Median():0.00}.");
    }

    private static string Cells(PutFigures? side) => FormattableString.Invariant($"{side?.PerSecond:#,0} | {side?.PerEntry:0.0}");

    private static async Task<PutFigures?> TurnAsync(
        EtcdSettings settings, string side, Func<string, ICluster> start, CancellationToken stop)
    {
        if (!settings.Has(side))
            return null;
        string folder = Directory.CreateDirectory(Path.Combine(settings.Folder, side)).FullName;
        var memory = new ByteCount(settings.MemoryMb * 1_000_000L);
        IControlGroup[] limits = [.. Enumerable.Range(1, 3).Select(member =>
            ControlGroups.Detect().Make($"aurigraph-puts-{Environment.ProcessId}-{member}", Environment.ProcessorCount, memory))];
        PutFigures figures;
        try
        {
            using ICluster cluster = start(folder);
            foreach ((IControlGroup limit, ServerProcess member) in limits.Zip(cluster.Members))
                limit.Enter(member.Id);
            var measured = new MeasuredCluster(cluster, stop);
            await measured.StartAsync().ConfigureAwait(false);
            figures = await measured.SaturateAsync().ConfigureAwait(false);
            await measured.CheckFollowersAsync().ConfigureAwait(false);
        }
        finally
        {
            Array.ForEach(limits, limit => limit.Remove());
        }
        Directory.Delete(folder, recursive: true);
        return figures;
    }
}
