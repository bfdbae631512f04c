using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Tests;
using Aurigraph.Runs.Tests.Jobs;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Tests.Workers;

/// <summary>A coordinator and workers in this process, over real sockets.</summary>
[Trait("Category", "live")]
public sealed class CoordinatorTests : IDisposable
{
    private readonly IPEndPoint _address = new(IPAddress.Loopback, FreePorts.Find(1)!.Value);
    private readonly CancellationTokenSource _end = new(TimeSpan.FromMinutes(3));
    private readonly ConcurrentQueue<string> _log = new();
    private readonly ScenarioFolder _folder = new();

    private ClusterSettings Settings => new([typeof(EchoJob)], TimeSpan.FromMinutes(3), _log.Enqueue);

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Jobs_and_results_of_many_frames_arrive_whole_and_so_do_failures()
    {
        await using var coordinator = new Coordinator(_address, Settings);
        _ = WorkAsync(Settings);
        string[] texts = [.. Enumerable.Range(0, 60).Select(i => string.Join('µ', Enumerable.Range(i, i % 30 == 0 ? 400_000 : 1)))];

        Assert.Equal(texts, await Task.WhenAll(texts.Select(t => coordinator.RunAsync(new EchoJob(t), _end.Token))));
        Exception failure = await Assert.ThrowsAsync<JobFailedException>(() => coordinator.RunAsync(new EchoJob(""), _end.Token));
        Assert.Matches("worker ada .*nothing to echo", failure.Message);
        Assert.DoesNotContain(_log, line => line.Contains("lost", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_worker_of_another_version_is_refused_by_name_on_both_sides()
    {
        await using var coordinator = new Coordinator(_address, Settings with { Build = "2.0" });

        Exception refusal = await Assert.ThrowsAsync<ClusterException>(() => WorkAsync(Settings with { Build = "1.0" }));

        Assert.Matches("refused worker ada.* 1.0.* 2.0", refusal.Message);
        Assert.Matches("Refused worker ada.* 1.0.* 2.0", string.Join('\n', _log));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_a_worker_with_the_right_credentials_is_admitted(bool hasCertificates)
    {
        ClusterSettings ours = Secured("ours", hasCertificates), theirs = Secured("theirs", hasCertificates);
        await using var coordinator = new Coordinator(_address, ours);
        _ = WorkAsync(ours);
        Assert.Equal("a", await coordinator.RunAsync(new EchoJob("a"), _end.Token));

        ClusterException[] refusals = await Task.WhenAll(((ClusterSettings[])[theirs, Settings])
            .Select(s => Assert.ThrowsAsync<ClusterException>(() => WorkAsync(s with { Wait = TimeSpan.FromSeconds(1) }))));

        Assert.All(refusals, r => Assert.Contains("does not admit", r.Message, StringComparison.Ordinal));
    }

    private Task WorkAsync(ClusterSettings settings) =>
        new Worker(_address, new LocalRunner(2), settings) { Name = "ada" }.RunAsync(_end.Token);

    private ClusterSettings Secured(string name, bool hasCertificates)
    {
        string file = _folder[name];
        if (!hasCertificates)
        {
            ClusterSecret.Create(file);
            return Settings with { Secret = file };
        }
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 own = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(file, own.ExportCertificatePem());
        File.WriteAllText($"{file}.key", key.ExportPkcs8PrivateKeyPem());
        return Settings with { Certificates = new CertificateFiles(file, $"{file}.key", file) };
    }
}
