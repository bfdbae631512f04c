using System.Net;
using System.Net.Http;
using Aurigraph.Live.Endpoints;

namespace Aurigraph.Live.Tests.Endpoints;

public sealed class ClientGuardTests
{
    private const string Token = "0123456789abcdef";

    [Theory]
    [InlineData("/q/health", true)]
    [InlineData("/q/health/live", true)]
    [InlineData("/q/health/ready", true)]
    [InlineData("/q/metrics", true)]
    [InlineData("/api/v11/consensus/status", true)]
    [InlineData("/api/v11/transactions.proto", true)]
    [InlineData("/api/v11/info", false)]
    [InlineData("/api/v11/stats", false)]
    [InlineData("/api/v11/consensus/nodes", false)]
    [InlineData("/api/v11/state/hash", false)]
    [InlineData("/api/v11/transactions/0", false)]
    [InlineData("/API/v11/accounts/7/", false)]
    [InlineData("/api/v11/records?key=a", false)]
    [InlineData("/api/v11/contracts/0", false)]
    public async Task Only_what_monitoring_and_peers_read_needs_no_token(string path, bool isPublic)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(new EndpointSettings { Token = Token });

        using HttpResponseMessage reply = await node.Client.GetAsync(path);

        Assert.Equal(isPublic, reply.StatusCode != HttpStatusCode.Unauthorized);
        Assert.Equal(isPublic ? "" : "Bearer", reply.Headers.WwwAuthenticate.ToString());
    }

    [Theory]
    [InlineData(false, false, Token, HttpStatusCode.OK)]
    [InlineData(false, true, Token, HttpStatusCode.Forbidden)]
    [InlineData(true, false, Token, HttpStatusCode.OK)]
    [InlineData(true, false, null, HttpStatusCode.OK)]
    [InlineData(true, false, "another", HttpStatusCode.Unauthorized)]
    public async Task A_reader_in_plain_text_gets_what_the_node_allows(bool isOptional, bool needsTls, string? token, HttpStatusCode status)
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync(
            new EndpointSettings { Token = Token, IsTokenOptional = isOptional, RequiresTls = needsTls });
        node.Client.DefaultRequestHeaders.Authorization = token is null ? null : new("Bearer", token);

        Assert.Equal(status, (await node.GetAsync("/api/v11/info")).Status);
    }
}
