using System.Net.Http;
using System.Net.Http.Json;
using System.Text.Json;
using Aurigraph.History.Explorer;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Tests;

namespace Aurigraph.History.Tests.Explorer;

/// <summary>An explorer on a free port, with two results in its folder.</summary>
public sealed class ExplorerFixture : IAsyncLifetime, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private ExplorerServer? _server;

    public HttpClient Client { get; private set; } = new();

    public string Folder => _folder[""];

    public async Task InitializeAsync()
    {
        foreach (string name in new[] { "one", "two" })
        {
            ScenarioReading reading = ScenarioReader.Read("quickstart", ["duration=500ms", "warmup=0s", $"name={name}"]);
            var scenario = new LoadedScenario("quickstart", [], reading.Experiment!, reading);
            RunResult result = Simulator.Run(scenario, null, null, CancellationToken.None).Result;
            RunReport.Write(_folder[name], result, reading.Experiment!, reading.ResolvedYaml);
        }
        _server = await ExplorerServer.StartAsync(new ExplorerSettings(Folder) { Port = 0, IdleTimeout = Stuck.After });
        Client.Dispose();
        Client = new HttpClient { BaseAddress = _server.Address, Timeout = Stuck.After };
    }

    public async Task DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
    }

    public void Dispose()
    {
        Client.Dispose();
        _folder.Dispose();
    }

    /// <summary>Requests a run and returns its number.</summary>
    public async Task<string> StartAsync(params string[] changes)
    {
        HttpResponseMessage answer = await Client.PostAsJsonAsync("/api/runs", new { scenario = "quickstart", changes });
        return (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    /// <summary>Waits until a run is over and returns it with all its seconds.</summary>
    public async Task<JsonElement> EndOfAsync(string id)
    {
        using var deadline = new CancellationTokenSource(Stuck.After);
        while (true)
        {
            JsonElement run = await Client.GetFromJsonAsync<JsonElement>($"/api/runs/{id}", deadline.Token);
            if (run.GetProperty("state").GetString() is not ("Waiting" or "Running"))
                return run;
            await Task.Delay(20, deadline.Token);
        }
    }
}
