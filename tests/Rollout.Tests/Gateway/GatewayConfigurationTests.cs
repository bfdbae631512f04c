using System.Text.RegularExpressions;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Tests.Gateway;

public sealed partial class GatewayConfigurationTests
{
    private const string ConfigurationPath = "haproxy/haproxy.cfg";

    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void Read_and_write_traffic_reaches_every_business_node(string deployment)
    {
        var rollout = SampleRollout.Of(deployment);
        string configuration = rollout.Files[ConfigurationPath];
        IEnumerable<string> business = rollout.Experiment.Deployment.Nodes(NodeRole.Business).Select(n => n.ToString());

        Assert.Equal(business, Servers().Matches(Backend(configuration, "business")).Select(m => m.Groups["node"].Value));
        Assert.Contains("balance roundrobin", Backend(configuration, "business"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_port_for_drivers_leads_to_the_one_node_that_a_driver_with_one_target_expects()
    {
        string configuration = SampleRollout.Of("option-b").Files[ConfigurationPath];

        Assert.Contains("bind *:7501\n    default_backend admission\n", configuration, StringComparison.Ordinal);
        Assert.Equal(["business-1"], Servers().Matches(Backend(configuration, "admission")).Select(m => m.Groups["node"].Value));
        Assert.DoesNotContain("grpc", configuration, StringComparison.Ordinal);
    }

    [Fact]
    public void Read_and_write_traffic_reaches_validators_that_admit_transactions()
    {
        var rollout = SampleRollout.Read("""
            schema: aurigraph.sim/1
            name: small
            deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB } ] }
            workload: { submitTo: validator, stages: [ { rate: 1K/s, for: rest } ] }

            """);

        Assert.Equal(7, Servers().Count(rollout.Files[ConfigurationPath]));
        Assert.Contains("server validator-1 validator-container-1:7601 port 7602\n", rollout.Files[ConfigurationPath],
            StringComparison.Ordinal);
    }

    [Requires("haproxy")]
    public async Task Haproxy_accepts_the_configuration()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("aurigraph-rollout-");
        try
        {
            SampleRollout.Of("option-c").WriteTo(folder.FullName);
            // HAProxy would ask a name server for each container.
            string file = Path.Combine(folder.FullName, ConfigurationPath);
            await File.WriteAllTextAsync(file, Containers().Replace(await File.ReadAllTextAsync(file), "127.0.0.1:"));
            (int exit, string said) = await Tool.RunAsync("haproxy", folder.FullName, "-c", "-f", ConfigurationPath);
            Assert.True(exit == 0, said);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string Backend(string configuration, string name) =>
        configuration[configuration.IndexOf($"\nbackend {name}\n", StringComparison.Ordinal)..].Trim().Split("\n\n")[0];

    [GeneratedRegex("[a-z]+-container-[0-9]+:", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Containers();

    [GeneratedRegex("(?m)^    server (?<node>[a-z0-9-]+) ", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Servers();
}
