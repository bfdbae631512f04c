using Aurigraph.Experiment;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Units;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Compose;

public sealed class ComposeFileTests
{
    private const string ComposePath = "docker-compose.yml";

    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void Every_container_is_a_service_with_its_limits_nodes_and_volume(string deployment)
    {
        var rollout = SampleRollout.Of(deployment);
        YamlMappingNode compose = rollout.Yaml(ComposePath);
        YamlNode services = compose.At("services");

        string[] servers = deployment.EndsWith("-one-host", StringComparison.Ordinal) ? ["postgres", "redis"] : [];
        Assert.Equal([.. rollout.Experiment.Deployment.Containers.Select(c => c.Id), "prometheus", "grafana", "haproxy", .. servers],
            services.Keys());
        foreach (Container container in rollout.Experiment.Deployment.Containers)
        {
            YamlNode service = services.At(container.Id);
            Assert.Equal($"{container.Cores}", service.Text("deploy", "resources", "limits", "cpus"));
            Assert.Equal($"{container.Memory.Bytes}b", service.Text("deploy", "resources", "limits", "memory"));
            Assert.Equal($"{container.Memory.Bytes}", service.Text("memswap_limit"));
            IReadOnlyList<string> command = service.List("command");
            Assert.Equal(container.Nodes.Select(n => n.ToString()),
                command.Index().Where(w => w.Index > 0 && command[w.Index - 1] == "--id").Select(w => w.Item));
            Assert.Equal(["node", "--config", "/etc/aurigraph/scenario.yaml"], command.Take(3));
            Assert.Contains($"{container.Id}-data:/var/lib/aurigraph", service.List("volumes"));
            Assert.Contains($"{container.Id}-data", compose.At("volumes").Keys());
        }
    }

    [Fact]
    public void A_part_of_a_core_is_the_limit_of_the_service()
    {
        var rollout = SampleRollout.Read("""
            schema: aurigraph.sim/1
            name: parts
            deployment:
              containers:
                - { role: validator, cores: 2.5, memory: 1GB }
                - { role: business, cores: 0.5, memory: 1GB }
            workload: { stages: [ { rate: 1K/s, for: rest } ] }
            """);
        YamlNode services = rollout.Yaml(ComposePath).At("services");
        Assert.Equal("2.5", services.At("validator-container-1").Text("deploy", "resources", "limits", "cpus"));
        Assert.Equal("0.5", services.At("business-container-1").Text("deploy", "resources", "limits", "cpus"));
        Assert.Contains("the machine needs at least 3", rollout.Files["README.md"], StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void No_host_port_is_published_twice(string deployment)
    {
        YamlNode services = SampleRollout.Of(deployment).Yaml(ComposePath).At("services");
        List<string> published = [.. services.Keys().SelectMany(s => services.List(s, "ports")).Select(p => p.Split(':')[1])];

        Assert.Equal(published.Distinct(StringComparer.Ordinal), published);
    }

    [Theory]
    [InlineData(NodeRole.Validator, "10s", "15s")]
    [InlineData(NodeRole.Business, "15s", "20s")]
    [InlineData(NodeRole.Slim, "20s", "30s")]
    public void A_health_check_covers_every_node_with_the_interval_and_grace_period_of_its_role(NodeRole role,
        string interval, string grace)
    {
        var rollout = SampleRollout.Of("option-b");
        Container container = rollout.Experiment.Deployment.Containers.First(c => c.Role == role);
        YamlNode check = rollout.Yaml(ComposePath).At("services", container.Id, "healthcheck");

        Assert.Equal(interval, check.Text("interval"));
        Assert.Equal(grace, check.Text("start_period"));
        Assert.Equal(container.Nodes.Count, check.List("test").Count - 3);
    }

    [Fact]
    public void An_inactive_reservation_is_a_comment_and_an_active_one_sets_its_limits()
    {
        var rollout = SampleRollout.Of("option-b-one-host");
        YamlNode services = rollout.Yaml(ComposePath).At("services");

        Assert.Matches("# Reserved on h1: others, .*; not started here.\n", rollout.Files[ComposePath]);
        Assert.Equal("500000000b", services.Text("prometheus", "deploy", "resources", "limits", "memory"));
        Assert.DoesNotContain("others", services.Keys());
    }

    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void Grafana_gets_the_minimum_that_its_makers_state_even_if_less_is_reserved(string deployment)
    {
        YamlNode limits = SampleRollout.Of(deployment).Yaml(ComposePath).At("services", "grafana", "deploy", "resources", "limits");

        Assert.Equal(("1", "512000000b"), (limits.Text("cpus"), limits.Text("memory")));
    }

    [Requires(Need.ComposePlugin)]
    public async Task Compose_accepts_the_file()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("aurigraph-rollout-");
        try
        {
            SampleRollout.Of("option-b-one-host").WriteTo(folder.FullName);
            (int exit, string said) = await Tool.RunAsync("docker", folder.FullName, "compose", "config", "--quiet");
            Assert.True(exit == 0, said);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
