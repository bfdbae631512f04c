using System.Net;
using System.Security.Cryptography;
using Aurigraph.Testbed.Hosts.Links;

namespace Aurigraph.Testbed.Hosts;

/// <summary>A folder and ports on each of some workers, for one run or measurement. Disposing ends whatever runs there.</summary>
internal sealed class HostSites : IAsyncDisposable
{
    private const int TokenBytes = 16;

    private readonly List<HostSite> _sites = [];
    private readonly List<JoinedHost> _opened = [];

    /// <summary>The sites, in the order in which they were opened.</summary>
    public IReadOnlyList<HostSite> All => _sites;

    /// <summary>Whether the workers keep their folders.</summary>
    public bool KeepsFolders { get; set; }

    /// <summary>Opens a site.</summary>
    /// <exception cref="LiveRunException">Its address or ports cannot be used, or its worker is lost.</exception>
    public async Task<HostSite> OpenAsync(JoinedHost worker, HostRequest.Open request, CancellationToken cancellation)
    {
        HostMachine machine = await worker.AskAsync<HostMachine>(new HostRequest.Describe(), cancellation).ConfigureAwait(false);
        _opened.Add(worker);
        HostPlace place = await worker.AskAsync<HostPlace>(request, cancellation).ConfigureAwait(false);
        var site = new HostSite(
            worker, machine with { Address = place.Address }, place, request.Ports > 0 ? place.FirstPort : request.Stated[0]);
        if (_sites.Find(s => s.IsLoopback != site.IsLoopback) is { } other)
            throw new LiveRunException($"Host {site.Id} at {place.Address} and host {other.Id} at {other.Place.Address} cannot reach each "
                + "other, because only one of them is on loopback. Correct their `address`, or the workers' --listen.")
            {
                IsRefusal = true,
            };
        _sites.Add(site);
        return site;
    }

    /// <summary>Measures the ways between all hosts, on ports of their nodes, one at a time.</summary>
    /// <exception cref="LiveRunException">A host does not reach another one, or a worker is lost.</exception>
    public async Task<MeasuredLinks> MeasureLinksAsync(bool withBandwidth, CancellationToken cancellation)
    {
        byte[] token = RandomNumberGenerator.GetBytes(TokenBytes);
        List<(string, string, LinkSample)> pairs = [];
        foreach ((int i, HostSite to) in _sites.Index().Skip(1))
        {
            await to.Worker.TryAsync(new HostRequest.AwaitProbes(to.ProbePort, token)).WaitAsync(cancellation).ConfigureAwait(false);
            var probe = new HostRequest.Probe(to.Place.Address, to.ProbePort, token, withBandwidth);
            foreach (HostSite from in _sites.Take(i))
                pairs.Add((from.Id, to.Id, await from.Worker.AskAsync<LinkSample>(probe, cancellation).ConfigureAwait(false)));
        }
        return new MeasuredLinks(pairs);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_opened.Select(worker => worker.TryAsync(new HostRequest.Close(KeepsFolders)))).ConfigureAwait(false);
}

/// <summary>The place of a run on one worker.</summary>
/// <param name="Worker">The worker.</param>
/// <param name="Machine">Its machine.</param>
/// <param name="Place">The folder, address and ports there.</param>
/// <param name="ProbePort">One of the ports.</param>
internal sealed record HostSite(JoinedHost Worker, HostMachine Machine, HostPlace Place, int ProbePort)
{
    /// <summary>ID of the host.</summary>
    public string Id => Worker.Id;

    /// <summary>Whether only its own machine reaches it.</summary>
    public bool IsLoopback => IPAddress.IsLoopback(IPAddress.Parse(Place.Address));
}
