using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.History.Explorer;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Sweeps;

namespace Aurigraph.History.Tests.Explorer;

public sealed class ExplorerServerTests(ExplorerFixture explorer) : IClassFixture<ExplorerFixture>
{
    [Fact]
    public async Task Results_are_listed_with_their_key_figures()
    {
        JsonElement[] results = (await explorer.Client.GetFromJsonAsync<JsonElement[]>("/api/results"))!;

        JsonElement one = results.Single(r => r.GetProperty("id").GetString() == "one");
        Assert.Equal("one/report.html", one.GetProperty("report").GetString());
        Assert.InRange(one.GetProperty("committedTps").GetDouble(), 1_000, 10_000);
        Assert.Equal(0, one.GetProperty("lost").GetInt64());
    }

    [Fact]
    public async Task A_sweep_is_listed_with_its_page()
    {
        SweepPlan plan = SweepReader.ReadText(
            "{ schema: aurigraph.sim/sweep/1, name: seeds, scenario: quickstart, seeds: 1..2 }", "sweep.yaml", 2).Plan!;
        SweepReport.Write(Path.Combine(explorer.Folder, "seeds"), new SweepResult(plan, "1.0+0", []));

        JsonElement[] results = (await explorer.Client.GetFromJsonAsync<JsonElement[]>("/api/results"))!;

        Assert.Equal("seeds/report.html",
            results.Single(r => r.GetProperty("kind").ValueEquals("sweep")).GetProperty("report").GetString());
    }

    [Fact]
    public async Task A_capacity_study_shows_its_latest_knees_until_it_ends()
    {
        string address;
        using (var study = ProgressFile.OfStudy(Path.Combine(explorer.Folder, "capacity"), ["a", "b"]))
        {
            study.Add(0, [new("a", 6_000, "calculated"), new("b", null, null)]);
            study.Add(0.25, [new("a", 5_258, "simulated"), new("b", null, null)]);
            JsonElement listed = (await explorer.Client.GetFromJsonAsync<JsonElement[]>("/api/runs"))!
                .Single(r => r.GetProperty("scenario").ValueEquals("a, b"));
            address = $"/api/runs/{listed.GetProperty("id").GetString()}";

            JsonElement run = await explorer.Client.GetFromJsonAsync<JsonElement>(address);

            Assert.Equal(0.25, run.GetProperty("share").GetDouble());
            Assert.Equal("""{"scenario":"a","tps":5258,"basis":"simulated"}""", run.GetProperty("knees")[0].GetRawText());
        }

        Assert.Equal(HttpStatusCode.NotFound, (await explorer.Client.GetAsync(new Uri(address, UriKind.Relative))).StatusCode);
        Assert.Empty(Directory.GetDirectories(explorer.Folder, ".capacity*"));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/compare")]
    [InlineData("/new")]
    [InlineData("/openapi.json")]
    [InlineData("/api/scenarios/quickstart")]
    [InlineData("/files/one/timeline.csv")]
    public async Task Each_page_answers(string path) =>
        Assert.NotEmpty(await explorer.Client.GetStringAsync(new Uri(path, UriKind.Relative)));

    [Fact]
    public async Task The_interface_is_described_in_OpenAPI_3_1()
    {
        using var description = JsonDocument.Parse(await explorer.Client.GetStringAsync(new Uri("/openapi.json", UriKind.Relative)));

        Assert.StartsWith("3.1.", description.RootElement.GetProperty("openapi").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scripts_of_a_report_cannot_use_the_explorer()
    {
        using HttpResponseMessage report = await explorer.Client.GetAsync(new Uri("/files/one/report.html", UriKind.Relative));

        Assert.StartsWith("sandbox", report.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/files/../outside.txt")]
    [InlineData("/files/one/../../outside.txt")]
    [InlineData("/files/%2e%2e/outside.txt")]
    [InlineData("/files/one%2f..%2f..%2foutside.txt")]
    [InlineData("/files/..%5coutside.txt")]
    [InlineData("/files/OUTSIDE/outside.txt")]
    [InlineData("/files/link/outside.txt")]
    [InlineData("/files/one")]
    [InlineData("/files/one/none.html")]
    public async Task No_file_outside_the_folder_is_served(string path)
    {
        string outside = Path.Combine(explorer.Folder, "..", $"{Path.GetFileName(explorer.Folder.TrimEnd('/'))}-outside");
        string link = Path.Combine(explorer.Folder, "link");
        Directory.CreateDirectory(outside);
        await File.WriteAllTextAsync(Path.Combine(outside, "outside.txt"), "secret");
        if (!Path.Exists(link))
            Directory.CreateSymbolicLink(link, outside);
        try
        {
            using var client = new HttpClient();
            path = path.Replace("OUTSIDE", Path.GetFullPath(outside), StringComparison.Ordinal);
            var address = new Uri($"{explorer.Client.BaseAddress!.GetLeftPart(UriPartial.Authority)}{path}",
                new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });
            using HttpResponseMessage answer = await client.GetAsync(address);

            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }
        finally
        {
            Directory.Delete(outside, recursive: true);
        }
    }

    [Theory]
    [InlineData("Host", "attacker.example", HttpStatusCode.MisdirectedRequest)]
    [InlineData("Origin", "http://attacker.example", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "null", HttpStatusCode.Forbidden)]
    public async Task Requests_from_other_sites_are_refused(string header, string value, HttpStatusCode status)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri("/api/runs", UriKind.Relative))
        {
            Content = JsonContent.Create(new { scenario = "quickstart" }),
        };
        request.Headers.TryAddWithoutValidation(header, value);

        using HttpResponseMessage answer = await explorer.Client.SendAsync(request);

        Assert.Equal(status, answer.StatusCode);
    }

    [Theory]
    [InlineData("{\"scenario\":", HttpStatusCode.BadRequest)]
    [InlineData("{}", HttpStatusCode.BadRequest)]
    [InlineData("{\"scenario\":\"quickstart\",\"changes\":[null]}", HttpStatusCode.BadRequest)]
    [InlineData("[]", HttpStatusCode.BadRequest)]
    public async Task A_malformed_request_is_refused_with_a_reason(string body, HttpStatusCode status)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");

        using HttpResponseMessage answer = await explorer.Client.PostAsync(new Uri("/api/runs", UriKind.Relative), content);

        Assert.Equal(status, answer.StatusCode);
        Assert.Contains("error", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    /// <summary>The client sends its whole body before it reads, and 20 MB fit into no buffer of a socket.</summary>
    [Theory]
    [InlineData(1_000_000, false, HttpStatusCode.BadRequest, "`scenario`")]
    [InlineData(1_000_001, false, HttpStatusCode.RequestEntityTooLarge, "may have 1000000 bytes")]
    [InlineData(20_000_000, false, HttpStatusCode.RequestEntityTooLarge, "may have 1000000 bytes")]
    [InlineData(20_000_000, true, HttpStatusCode.RequestEntityTooLarge, "may have 1000000 bytes")]
    public async Task The_sender_of_a_large_request_can_read_its_refusal(int bytes, bool isChunked, HttpStatusCode status, string reason)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri("/api/runs", UriKind.Relative))
        {
            Content = new StringContent("{}".PadLeft(bytes), Encoding.UTF8, "application/json"),
            Headers = { TransferEncodingChunked = isChunked },
        };

        using HttpResponseMessage answer = await explorer.Client.SendAsync(request);

        Assert.Equal(status, answer.StatusCode);
        Assert.Contains(reason, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_changed_scenario_is_simulated_and_its_result_is_listed()
    {
        JsonElement run = await explorer.EndOfAsync(await explorer.StartAsync("duration=1s", "name=changed"));

        Assert.Equal("Done", run.GetProperty("state").GetString());
        Assert.NotEmpty(run.GetProperty("seconds").EnumerateArray());
        string id = run.GetProperty("result").GetString()!;
        Assert.StartsWith("changed-", id, StringComparison.Ordinal);
        Assert.Contains(id, await explorer.Client.GetStringAsync(new Uri("/api/results", UriKind.Relative)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_can_be_cancelled_and_leaves_no_result()
    {
        string id = await explorer.StartAsync("duration=1h", "name=cancelled");
        (await explorer.Client.DeleteAsync(new Uri($"/api/runs/{id}", UriKind.Relative))).EnsureSuccessStatusCode();

        Assert.Equal("Cancelled", (await explorer.EndOfAsync(id)).GetProperty("state").GetString());
        Assert.Empty(Directory.GetDirectories(explorer.Folder, "cancelled*"));
    }

    [Fact]
    public async Task A_change_cannot_read_files_of_this_machine()
    {
        string file = Path.Combine(explorer.Folder, "one", "scenario.yaml");

        using HttpResponseMessage answer = await explorer.Client.PostAsJsonAsync(
            "/api/runs", new { scenario = "quickstart", changes = new[] { $"network={file}" } });

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Contains("files cannot be used here", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_port_in_use_is_named_with_a_remedy()
    {
        ExplorerException refused = await Assert.ThrowsAsync<ExplorerException>(
            () => ExplorerServer.StartAsync(new ExplorerSettings(explorer.Folder) { Port = explorer.Client.BaseAddress!.Port }));

        Assert.Contains("the port is in use; give another one with --port", refused.Message, StringComparison.Ordinal);
    }
}
