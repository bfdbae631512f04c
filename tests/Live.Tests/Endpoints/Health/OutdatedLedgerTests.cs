using System.Net;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Endpoints.Health;

public sealed class OutdatedLedgerTests
{
    [Theory]
    [InlineData("/api/v11/accounts/7", HttpStatusCode.OK)]
    [InlineData("/api/v11/contracts/ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", HttpStatusCode.NotFound)]
    public async Task A_node_that_is_behind_shows_nothing_of_its_ledger_even_while_it_is_ready(string path, HttpStatusCode usual)
    {
        await using RunningEndpoints node =
            await RunningEndpoints.StartAsync(new EndpointSettings { Contracts = () => LedgerState.Empty.Contracts });
        node.View.Accounts = new((_, answer) => answer([new AccountReading(5, null, new LogIndex(19))]), () => node.View.Read().Outdated);
        Assert.Equal(usual, (await node.GetAsync(path)).Status);

        node.View.Reading = () => FakeNodeView.Blank with { Outdated = "entry 20 is committed" };
        (HttpStatusCode status, JsonNode body) = await node.GetAsync(path);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains("entry 20 is committed", body.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_without_accounts_says_so_even_while_it_is_behind()
    {
        await using RunningEndpoints node = await RunningEndpoints.StartAsync();
        node.View.Reading = () => FakeNodeView.Blank with { Outdated = "entry 20 is committed" };

        Assert.Equal(HttpStatusCode.MisdirectedRequest, (await node.GetAsync("/api/v11/accounts/7")).Status);
    }
}
