using System.Net;
using System.Net.Http;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Testbed.Budgets;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>A new cluster of etcd on loopback, with its data in the temporary folder.</summary>
internal sealed class EtcdCluster : IDisposable
{
    private readonly List<EtcdMember> _members = [];
    private readonly List<IControlGroup> _groups = [];
    private readonly HttpClient _scraper =
        new(new SocketsHttpHandler { UseProxy = false, AutomaticDecompression = DecompressionMethods.GZip });

    /// <summary>Prepares the members without starting them.</summary>
    /// <param name="members">Their number.</param>
    /// <param name="quota">Cores of each; null for no limit, which needs no control groups.</param>
    public EtcdCluster(int members, double? quota)
    {
        for (int i = 0; i < members; i++)
        {
            IControlGroup? group = null;
            if (quota is { } cores)
                _groups.Add(group = ControlGroups.Detect().Make($"aurigraph-etcd-{Guid.NewGuid():N}", cores, null));
            _members.Add(new EtcdMember(group, _members));
        }
    }

    public IReadOnlyList<EtcdMember> Members => _members;

    /// <summary>Starts the members, and returns the leader once all of them serve.</summary>
    public async Task<EtcdMember> StartAsync()
    {
        await Task.WhenAll(_members.Select(m => m.StartAsync()));
        return await LeaderAsync();
    }

    public async Task<EtcdMember> LeaderAsync()
    {
        int leader = -1;
        await Eventually.HoldsAsync(async () =>
        {
            leader = Array.FindIndex(await ScrapeAsync(), m => m.Contains("\netcd_server_is_leader 1\n", StringComparison.Ordinal));
            return leader >= 0;
        }, () => "etcd has a leader");
        return _members[leader];
    }

    /// <summary>Starts a Prometheus that scrapes all members each second, and waits until it has done so.</summary>
    public async Task<PrometheusServer> MonitorAsync()
    {
        PrometheusServer prometheus = await PrometheusServer.StartAsync($"""
            global:
              scrape_interval: 1s
              scrape_timeout: 1s
            scrape_configs:
              - job_name: etcd
                static_configs:
                  - targets: [{string.Join(", ", _members.Select(m => $"'{m.At}'"))}]

            """);
        try
        {
            await prometheus.WaitForAsync("sum(up)", up => up >= _members.Count);
            return prometheus;
        }
        catch (TimeoutException)
        {
            await prometheus.DisposeAsync();
            throw;
        }
    }

    /// <summary>Fetches the metrics each second as Prometheus would, until a task ends. That costs the members CPU time, which is part of
    /// what is learned from them.</summary>
    public async Task<T> ScrapeDuringAsync<T>(Task<T> task)
    {
        using PeriodicTimer second = new(TimeSpan.FromSeconds(1));
        while (await Task.WhenAny(task, second.WaitForNextTickAsync().AsTask()) != task)
        {
            foreach (EtcdMember member in _members)
                await MetricsAsync(member);
        }
        return await task;
    }

    public void Dispose()
    {
        _scraper.Dispose();
        _members.ForEach(m => m.Dispose());
        _groups.ForEach(g => g.Remove());
    }

    private Task<string[]> ScrapeAsync() => Task.WhenAll(_members.Select(MetricsAsync));

    private Task<string> MetricsAsync(EtcdMember member) => _scraper.GetStringAsync($"http://{member.At}/metrics");
}
