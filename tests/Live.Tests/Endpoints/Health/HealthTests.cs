using System.Net;
using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Endpoints.Health;

public sealed class HealthTests
{
    [Fact]
    public async Task A_node_that_answers_is_alive_even_when_it_is_not_ready()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        node.View.Reading = () => FakeNodeView.Blank with { IsReady = false, NotReady = "no leader is known" };

        (HttpStatusCode status, JsonNode body) = await node.GetAsync("/q/health/live");

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            """{"status":"UP","checks":[{"name":"node","status":"UP","data":{"node":"validator-1","state":"leader","currentTerm":3}}]}""",
            body.ToJsonString());
    }

    [Fact]
    public async Task A_ready_node_says_so()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();

        (HttpStatusCode status, JsonNode body) = await node.GetAsync("/q/health/ready");

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            """{"status":"UP","checks":[{"name":"consensus","status":"UP","data":{"commitIndex":20,"lastApplied":19,"leaderId":"validator-1"}}]}""",
            body.ToJsonString());
    }

    [Theory]
    [InlineData("/q/health/ready")]
    [InlineData("/q/health")]
    public async Task A_node_that_is_not_ready_says_why(string path)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        node.View.Reading = () => FakeNodeView.Blank with { IsReady = false, NotReady = "no leader is known", Leader = NodeId.None };

        (HttpStatusCode status, JsonNode body) = await node.GetAsync(path);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Equal("DOWN", (string?)body["status"]);
        JsonNode check = body["checks"]!.AsArray().Single(c => (string?)c!["name"] == "consensus")!;
        Assert.Equal("""{"name":"consensus","status":"DOWN","data":{"commitIndex":20,"lastApplied":19,"reason":"no leader is known"}}""",
            check.ToJsonString());
    }

    [Fact]
    public async Task Descriptors_and_disk_follow_the_other_checks()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();

        (HttpStatusCode status, JsonNode body) = await node.GetAsync("/q/health");

        Assert.Equal(HttpStatusCode.OK, status);
        JsonArray checks = body["checks"]!.AsArray();
        Assert.Equal(["node", "consensus", "descriptors", "disk"], checks.Select(c => (string)c!["name"]!));
        Assert.Equal("""{"open":200,"limit":1024}""", checks[2]!["data"]!.ToJsonString());
        Assert.Equal("""{"freeBytes":5000000000,"requiredBytes":268435456}""", checks[3]!["data"]!.ToJsonString());
    }

    [Theory]
    [InlineData(973L, 1_024L, 268_435_456L, null)]
    [InlineData(null, null, 268_435_456L, null)]
    [InlineData(974L, 1_024L, 268_435_456L, "974 of 1024 descriptors are open; raise the limit")]
    [InlineData(225L, 256L, 268_435_456L, "225 of 256 descriptors are open")]
    [InlineData(200L, 1_024L, 268_435_455L, "has 255 MiB free; make room")]
    [InlineData(200L, 1_024L, null, "cannot read the free space")]
    public async Task A_node_that_runs_short_says_why_and_stays_ready(long? open, long? limit, long? free, string? reason)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        node.View.Resources = new() { OpenDescriptors = open, DescriptorLimit = limit, FreeDiskBytes = free };

        (HttpStatusCode status, JsonNode body) = await node.GetAsync("/q/health");

        Assert.Equal(reason is null ? HttpStatusCode.OK : HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains(reason ?? "UP", body.ToJsonString());
        Assert.Equal(HttpStatusCode.OK, (await node.GetAsync("/q/health/ready")).Status);
        Assert.Equal(HttpStatusCode.OK, (await node.GetAsync("/q/health/live")).Status);
    }
}
