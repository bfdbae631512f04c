using System.Diagnostics;
using System.Net;
using System.Net.Http;
using System.Net.Http.Json;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Real nodes and a real HAProxy, each started with the command and only the credentials of its unit.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class SecuredRolloutTests
{
    [RequiresTheory("haproxy")]
    [InlineData("http")]
    [InlineData("https")]
    public async Task A_transfer_through_the_gateway_becomes_final_only_with_the_token(string scheme)
    {
        int unique = FreePorts.Find(1)!.Value; // No other process gets this number.
        string net = $"127.{unique / 256}.{unique % 256}";
        using var folder = ScenarioFolder.With("two.yaml", $$"""
            schema: aurigraph.sim/1
            name: two
            deployment:
              hosts: [ { id: a, cores: 4, memory: 8GB, address: {{net}}.2 }, { id: b, cores: 4, memory: 8GB, address: {{net}}.3 } ]
              containers: [ { role: validator, cores: 1, memory: 1GB, host: a }, { role: business, cores: 1, memory: 1GB, host: b } ]
            crypto: { scheme: none }
            workload:
              client: { protocol: http, tls: {{(scheme is "https" ? "true" : "false")}} }
              accounts: { count: 1K }
              stages: [ { rate: 100/s, for: rest } ]
            """);
        (await folder.RunAsync("rollout", "two.yaml", "--secure")).Exits(0);
        string root = folder["results/two-rollout"], cfg = $"{root}/hosts/a/haproxy/haproxy.cfg";
        using var validator = CommandProcess.Start(root, Unit(root, "a", "validator-container-1"));
        using var business = CommandProcess.Start(root, Unit(root, "b", "business-container-1"));
        using X509Certificate2 authority = X509CertificateLoader.LoadCertificateFromFile($"{root}/authority.pem");
        using HttpClient client = Client(authority, $"{scheme}://{net}.2:7500/api/v11/");
        await UntilAsync(client, new Uri($"http://{net}.3:7605/q/health/ready"), "UP", () => business.LastSaid);
        // Other tests may use the ports of 127.0.0.1.
        await File.WriteAllTextAsync($"{root}/hosts/a/haproxy.cfg",
            (await File.ReadAllTextAsync(cfg)).Replace("bind 127.0.0.1", $"bind {net}.4", StringComparison.Ordinal));
        using Process gateway = Process.Start(new ProcessStartInfo("haproxy", Unit(root, "a", "haproxy"))
        {
            UseShellExecute = false, Environment = { ["CREDENTIALS_DIRECTORY"] = $"{root}/haproxy-credentials" },
        })!;
        try
        {
            await UntilAsync(client, new Uri("/q/health/live", UriKind.Relative), "UP", () => "the gateway answers");
            object transfer = new { fromAddress = 7, toAddress = 8, amount = 90, nonce = 1 };
            using HttpResponseMessage refused = await client.PostAsJsonAsync("transactions", transfer);
            client.DefaultRequestHeaders.Authorization = new("Bearer", (await File.ReadAllTextAsync($"{root}/token")).Trim());
            using HttpResponseMessage admitted = await client.PostAsJsonAsync("transactions", transfer);

            Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.Accepted), (refused.StatusCode, admitted.StatusCode));
            await UntilAsync(client, admitted.Headers.Location!, "FINALIZED", () => business.LastSaid);
        }
        finally
        {
            gateway.Kill();
        }
    }

    /// <summary>Copies the credentials of a unit as systemd would, and returns the arguments of its program.</summary>
    private static string[] Unit(string root, string host, string name)
    {
        string credentials = Directory.CreateDirectory($"{root}/{name}-credentials").FullName;
        ILookup<string, string> unit = File.ReadLines($"{root}/hosts/{host}/systemd/aurigraph-two-{name}.service")
            .Select(line => line.Replace("/etc/aurigraph/two", $"{root}/hosts", StringComparison.Ordinal).Split('=', 2))
            .ToLookup(line => line[0], line => line[^1], StringComparer.Ordinal);
        foreach (string[] credential in unit["LoadCredential"].Select(c => c.Split(':')))
            File.Copy(credential[1], $"{credentials}/{credential[0]}");
        return unit["ExecStart"].Single().Replace("${CREDENTIALS_DIRECTORY}", credentials, StringComparison.Ordinal)
            .Replace("${STATE_DIRECTORY}", $"{root}/{name}-state", StringComparison.Ordinal).Split(' ')[2..];
    }

    private static HttpClient Client(X509Certificate2 authority, string address)
    {
        X509ChainPolicy policy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.Add(authority);
        SocketsHttpHandler handler = new() { UseProxy = false, SslOptions = { CertificateChainPolicy = policy } };
        return new HttpClient(handler) { BaseAddress = new Uri(address) };
    }

    private static Task UntilAsync(HttpClient client, Uri address, string word, Func<string> said) => Eventually.HoldsAsync(async () =>
    {
        Task<string> asking = client.GetStringAsync(address);
        await ((Task)asking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return asking.IsCompletedSuccessfully && (await asking).Contains(word, StringComparison.Ordinal);
    }, () => $"{address} says {word}: {said()}");
}
