using Aurigraph.Experiment;
using Aurigraph.Rollout;
using Aurigraph.Scenarios.Tests.Compose;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Drafts;

public sealed class RolloutSourceTests
{
    private const string Main = "docker-compose.yml";

    [Theory]
    [InlineData("")]
    [InlineData("deployment=option-b-one-host")]
    public void The_rollout_of_option_b_gives_back_its_51_nodes(string change)
    {
        ScenarioReading reading = ScenarioReader.Read("option-b", change.Length > 0 ? [change] : []);
        using ComposeFolder folder = RolledOut(reading);

        ExperimentDefinition back = ComposeFolder.Valid(folder.Read(Main).Text());

        Assert.Equal(51, back.Deployment.Containers.Sum(c => c.Nodes.Count));
        AssertSame(reading.Experiment!, back);
    }

    [Fact]
    public void An_override_wins_over_the_scenario_and_the_compose_file_alone_gives_the_nodes()
    {
        using ComposeFolder folder = RolledOut(ScenarioReader.Read("option-b"));
        folder.Write("docker-compose.override.yml",
            "services: { validator-container-1: { deploy: { resources: { limits: { cpus: 3 } } } } }");

        Assert.Equal([3d, 12d], ComposeFolder.Valid(folder.Read(Main).Text()).Deployment.Containers.Take(2).Select(c => c.Cores));
        File.Delete(folder["scenario.yaml"]);
        string text = folder.Read(Main).Text();
        Assert.Equal(51, ComposeFolder.Valid(text).Deployment.Containers.Sum(c => c.Nodes.Count));
        Assert.Contains("it is missing: the scenario.yaml", text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "property")]
    public void Any_deployment_survives_rollout_and_init()
    {
        for (int seed = 1; seed <= 20; seed++)
        {
            string scenario = Drawn(new Random(seed));
            ScenarioReading reading = ScenarioReader.ReadText(scenario, "drawn.yaml");
            Assert.True(reading.IsValid, $"seed {seed}: {string.Join('\n', reading.Errors)}");
            using ComposeFolder folder = RolledOut(reading);
            string[] files = Directory.GetFiles(folder.Root, Main, SearchOption.AllDirectories);
            string[] ofHosts = [.. files.Where(f => f != folder[Main])];

            foreach (string[] named in files.Select(f => new[] { f }).Append(ofHosts).Where(n => n.Length > 0))
                AssertSame(reading.Experiment, ComposeFolder.Valid(folder.Read(named).Text()));
        }
    }

    private static string Drawn(Random random)
    {
        bool hasHosts = random.Next(3) == 0, hasBusiness = random.Next(4) > 0;
        string[] roles = ["validator", hasBusiness ? "business" : "validator", .. random.GetItems(["validator", "slim"], random.Next(4))];
        IEnumerable<string> groups = roles.Select((role, i) =>
            $"{{ role: {role}, count: {random.Next(1, 4)}, nodes: {random.Next(1, 5)}, cores: {random.Next(10, 8_000) / 1e3}, " +
            $"memory: {random.NextInt64(300_000_000, 9_000_000_000)}B" + (hasHosts ? $", host: h{i % 2}, cpuLimit: quota" : "") +
            (random.Next(2) == 0
                ? $", node: {{ threads: {random.Next(1, 999)} }}, storage: {{ cache: {random.Next(1, 99)}MiB }} }}" : " }"));
        string hosts = !hasHosts ? "" : "hosts: [{ id: h0, address: 192.0.2.1, cores: 128, memory: 256GB }, " +
            "{ id: h1, address: 192.0.2.2, cores: 128, memory: 256GB }],";
        return $$"""
            schema: aurigraph.sim/1
            name: drawn
            duration: 5s
            deployment: { {{hosts}} containers: [{{string.Join(", ", groups)}}] }
            consensus: { electionTimeout: {{random.Next(100, 900)}}ms, heartbeat: {{random.Next(5, 50)}}ms }
            batching: { maxTransactions: {{random.Next(1, 99_999)}}, maxDelay: {{random.Next(50)}}ms }
            storage: { cache: {{random.Next(1, 99)}}MB }
            node: { threads: {{random.Next(1, 999)}} }
            workload: { submitTo: {{(hasBusiness ? "business" : "validator")}}, stages: [{ rate: 100/s, for: rest }] }
            """;
    }

    private static ComposeFolder RolledOut(ScenarioReading reading)
    {
        ComposeFolder folder = new("");
        foreach (RolloutFile file in RolloutFiles.Of(reading.Experiment!, reading.ResolvedYaml, new string('a', 64)))
            folder.Write(file.Path, file.Content);
        return folder;
    }

    private static void AssertSame(ExperimentDefinition expected, ExperimentDefinition actual)
    {
        static IEnumerable<string> Containers(ExperimentDefinition experiment) => experiment.Deployment.Containers
            .Select(c => $"{c with { Nodes = Array.Empty<NodeId>() }} {string.Join(' ', c.Nodes)}").Order(StringComparer.Ordinal);
        Assert.Equal(Containers(expected), Containers(actual));
        Assert.Equal(expected.Deployment.Hosts, actual.Deployment.Hosts);
        Assert.Equal((expected.Consensus, expected.Batching), (actual.Consensus, actual.Batching));
    }
}
