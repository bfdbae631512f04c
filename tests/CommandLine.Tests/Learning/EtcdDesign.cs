namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>A cluster of etcd and its load, which can be both described to the simulator and measured.</summary>
/// <param name="Name">Names its rows in a ledger.</param>
/// <param name="Members">Their number.</param>
/// <param name="Quota">Cores of each.</param>
/// <param name="ValueBytes">Size of a value.</param>
/// <param name="Rate">Writes per second; null for as many as <see cref="EtcdLoad.Clients"/> clients get.</param>
internal sealed record EtcdDesign(string Name, int Members, double Quota, int ValueBytes, double? Rate)
{
    /// <summary>Turn any <see cref="Scenario"/> into this design.</summary>
    public IReadOnlyList<string> Overrides =>
    [
        $"deployment.containers[0].count={Members}", $"deployment.containers[0].cores={Quota}",
        $"workload.transactionSize={EtcdClient.KeyBytes + ValueBytes}B", $"workload.stages[1].rate={Rate ?? 200_000}/s",
        .. Rate is null ? [$"workload.arrival={{ closed: {{ clients: {EtcdLoad.Clients}, think: 0ms }} }}"] : (string[])[],
    ];

    /// <summary>The text of samples/etcd.yaml, changed to this machine and design.</summary>
    /// <param name="roundTripMs">Time of a trivial request. All of it counts as the way there, because finality ends at the node.</param>
    /// <param name="costs">Name or file of the cost table.</param>
    public string Scenario(double roundTripMs, string costs)
    {
        string text = File.ReadAllText(RepositoryFolder.PathOf("samples/etcd.yaml"));
        text = text[text.IndexOf("schema:", StringComparison.Ordinal)..];
        foreach ((string sample, string here) in ((string, string)[])[
            ("cores: 2, memory: 16GB",
                $"cores: {Environment.ProcessorCount}, memory: {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1_000_000}MB"),
            ("count: 3, cores: 0.3", $"count: {Members}, cores: {Quota}"),
            ("264B", $"{EtcdClient.KeyBytes + ValueBytes}B"),
            ("latency: 200us", $"latency: {roundTripMs * 1000:0}us"),
            ("rate: 500/s", $"rate: {Rate!.Value}/s"),
            ("costs: free                             # no work takes time, until the table replaces this", $"costs: {costs}")])
        {
            if (!text.Contains(sample, StringComparison.Ordinal))
                throw new InvalidOperationException($"samples/etcd.yaml no longer contains `{sample}`.");
            text = text.Replace(sample, here, StringComparison.Ordinal);
        }
        return text;
    }

    /// <summary>Measures a new cluster for 8 s, after a warm-up of 2 s.</summary>
    public async Task<EtcdFigures> MeasureAsync(int seed)
    {
        using var cluster = new EtcdCluster(Members, Quota);
        using var client = new EtcdClient(await cluster.StartAsync());
        var load = new EtcdLoad(cluster.Members, seed);
        Task Put(Random random) => client.PutAsync(random, ValueBytes);
        return await cluster.ScrapeDuringAsync(Rate is { } rate ? load.OpenAsync(Put, rate, 2, 8) : load.ClosedAsync(Put, 2, 8));
    }
}
