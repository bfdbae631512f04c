using Aurigraph.CommandLine.Tests.Running;

namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>One host with all nodes, and a cut that outlasts its connection to the coordinator.</summary>
[Trait("Category", "live")]
[Collection(ThreeHostsTests.Lane)]
public sealed class LongCutTests : IDisposable
{
    private const int Host = 1;

    private static readonly string Address = $"{DelayedHosts.AddressOf(DelayedHosts.Coordinator)}:7500";

    private readonly DelayedHosts _hosts = new(TimeSpan.FromMilliseconds(5));
    private readonly ClusterFolder _folder = new();

    public void Dispose()
    {
        _folder.Dispose();
        _hosts.Dispose();
    }

    [Requires(typeof(DelayedHosts))]
    public async Task A_host_stays_in_its_run_and_sends_all_journals_over_a_new_connection()
    {
        _folder.Start(_hosts.Launcher(Host), "worker", "--join", Address, "--as-host", "h1", "--secret", "secret");
        CommandProcess run = _folder.Start(_hosts.Launcher(DelayedHosts.Coordinator), "run", "live.yaml", "--live", "--cluster", "--force",
            "--listen", Address, "--secret", "secret", "--set", "deployment.containers[*].host=h1", "--set", "duration=20s");
        await run.UnderWayAsync();

        Assert.True(IsConnected());
        _hosts.Cut(Host);
        await ClusterFolder.UntilAsync(() => !IsConnected(), "the coordinator gives up the connection");
        _hosts.Heal(Host);
        CommandOutcome outcome = await run.EndAsync();

        Assert.True(outcome.ExitCode == 0, outcome.Error);
        LiveScenario.AllIsThere(_folder.Summary);
        LiveScenario.AllAgree(_folder.Summary);
        Assert.Contains("Host h1 did not answer", Assert.Single(_folder.Warnings("live.host-silent")), StringComparison.Ordinal);
    }

    private bool IsConnected() =>
        TwoHosts.Run([.. _hosts.Launcher(DelayedHosts.Coordinator), "ss", "--tcp", "--numeric", "--no-header", "state", "established"])
            .Contains(DelayedHosts.AddressOf(Host), StringComparison.Ordinal);
}
