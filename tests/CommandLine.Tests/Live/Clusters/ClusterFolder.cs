using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Network;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>A scenario on three hosts, a secret, and the processes that a test starts with them.</summary>
internal sealed class ClusterFolder : IDisposable
{
    private readonly List<CommandProcess> _started = [];

    public ClusterFolder(string more = "")
    {
        Files = ScenarioFolder.With("live.yaml", $$"""
            schema: aurigraph.sim/1
            name: live
            warmup: 1s
            duration: 4s
            drain: 60s
            deployment:
              hosts: [ { id: h1, cores: 1, memory: 4GB }, { id: h2, cores: 1, memory: 4GB }, { id: h3, cores: 1, memory: 4GB } ]
              containers:
                - { role: validator, host: h1, cores: 1, memory: 500MB }
                - { role: validator, host: h2, cores: 1, memory: 500MB }
                - { role: validator, host: h3, cores: 1, memory: 500MB }
                - { role: business, host: h1, cores: 1, memory: 500MB }
                - { role: business, host: h2, cores: 1, memory: 500MB }
            consensus: { electionTimeout: 800ms, heartbeat: 150ms }
            batching: { maxDelay: 20ms }
            storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
            node: { threads: 16 }
            workload:
              accounts: { count: 1K, skew: none }
              stages: [ { rate: 100/s, for: rest } ]
            {{more}}
            """);
        ClusterSecret.Create(Files["secret"]);
    }

    public ScenarioFolder Files { get; }

    public JsonElement Summary => LiveScenario.Summary(Files);

    /// <summary>The texts of the warnings with a code.</summary>
    public string[] Warnings(string code) => [.. Summary.GetProperty("warnings").EnumerateArray()
        .Where(w => w.GetProperty("code").GetString() == code).Select(w => w.GetProperty("text").GetString()!)];

    public CommandProcess Start(string[] launcher, params string[] arguments)
    {
        _started.Add(CommandProcess.StartThrough(launcher, Files.Path, arguments));
        return _started[^1];
    }

    /// <summary>Waits for what other processes do.</summary>
    public static async Task UntilAsync(Func<bool> condition, string what)
    {
        using var expiry = new CancellationTokenSource(CommandProcess.Deadline);
        using var pause = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!condition())
        {
            Assert.False(expiry.IsCancellationRequested, $"This did not happen within {CommandProcess.Deadline}: {what}");
            await pause.WaitForNextTickAsync(CancellationToken.None);
        }
    }

    public void Dispose()
    {
        _started.ForEach(process => process.Dispose());
        Files.Dispose();
    }
}
