using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Rollout.Tests;

public sealed class NetworkExposureTests
{
    private const string Far = "listen: 0.0.0.0, secret: s";

    [Theory]
    [InlineData("cluster: near", "ed25519", false, "")]
    [InlineData(Far, "ed25519", true, "live.token live.accountSecret")]
    [InlineData(Far, "none", true, "live.token")]
    [InlineData(Far + ", token: t", "ed25519", true, "live.accountSecret")]
    [InlineData(Far + ", token: t", "none", false, "")]
    [InlineData(Far + ", token: t, accountSecret: a", "ed25519", false, "")]
    [InlineData(Far + ", access: open", "ed25519", true, "")]
    [InlineData(Far + ", token: t, access: closing", "none", true, "")]
    [InlineData("redis: { at: 'r.example.org:6379' }", "none", true, "live.redis.tls")]
    [InlineData("redis: { at: 'r.example.org:6379', tls: false }", "none", true, "")]
    [InlineData("redis: { at: 'r.example.org:6379', authority: a.pem }", "none", false, "")]
    [InlineData("redis: { at: 'r.example.org:6379' }, access: closed", "none", false, "")]
    [InlineData("redis: { at: 'localhost:6379' }", "none", false, "")]
    public void What_is_open_is_warned_of_and_refused_unless_it_is_stated(string live, string scheme, bool warns, string asked)
    {
        ScenarioReading reading = ScenarioReader.Read("quickstart", [$"live={{ {live} }}", $"crypto.scheme={scheme}"]);

        var exposure = NetworkExposure.Of(reading.Experiment!);

        Assert.Equal(warns, exposure is not null);
        Assert.Equal(asked, string.Join(' ', ((string[])["live.token", "live.accountSecret", "live.redis.tls"])
            .Where(key => exposure?.Refusal?.Contains(key, StringComparison.Ordinal) is true)));
    }
}
