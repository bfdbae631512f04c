using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Drafts;

public sealed class ComposeFileTests
{
    private const string Compose = """
        x-node: &node
          image: example/ledger:1
          deploy: &limits
            resources: { limits: { cpus: "4", memory: 2g } }
        services:
          validator-1: { <<: *node }
          validator-2: { <<: *node }
          validator-3: { <<: *node }
          gateway:
            image: example/ledger:1
            cpus: 1.5
            mem_limit: 512m
            deploy: { replicas: 2 }
          db: { image: "postgres:17" }

        """;

    [Fact]
    public void Services_become_containers_with_their_limits_and_replicas()
    {
        ScenarioDraft draft = Read(Compose);

        Assert.Equal(
            [(NodeRole.Validator, 3, 4.0, 2L << 30), (NodeRole.Business, 2, 1.5, 512L << 20)],
            draft.Containers.Select(c => (c.Role, c.Count, c.Cores, c.Memory.Bytes)));
        Assert.Contains(draft.Remarks, r => r.Contains("beside the ledger: db.", StringComparison.Ordinal));
        Assert.True(ScenarioReader.ReadText(draft.Text(), "scenario.yaml").IsValid);
    }

    [Fact]
    public void What_the_file_does_not_say_is_called_a_guess()
    {
        ScenarioDraft draft = Read("services: { a: { image: mine }, b: { image: mine } }");

        ContainerDraft validators = draft.Containers[0];
        Assert.Equal((NodeRole.Validator, 2, "a, b; role and cores and memory guessed"),
            (validators.Role, validators.Count, validators.Origin));
        Assert.Equal((NodeRole.Business, "added: a network needs them"), (draft.Containers[1].Role, draft.Containers[1].Origin));
    }

    [Theory]
    [InlineData("{ <<: *node, cpus: 8 }", 3, 8)]
    [InlineData("{ <<: [{ cpus: 6 }, *node] }", 3, 6)]
    [InlineData("{ scale: '${N:-7}', cpus: $CPUS, mem_limit: 2GiB }", 7, 2)]
    [InlineData("{ image: acme-consulting/node, scale: 5, cpus: 0 }", 5, 2)]
    public void Values_mean_what_they_mean_to_compose(string service, int count, double cores)
    {
        ScenarioDraft draft = Read($"x: &node {{ cpus: 4, scale: 3 }}\nservices: {{ validator: {service}, raft-spare: {{ scale: 0 }} }}");

        Assert.Equal([(count, cores)], draft.Containers.Where(c => c.Role == NodeRole.Validator).Select(c => (c.Count, c.Cores)));
    }

    [Theory]
    [InlineData("services: { a: { <<: *missing } }", "no YAML")]
    [InlineData("services:\n  a:\n    ports: [1\n  b: {}\n", "no YAML")]
    [InlineData("services:\n  {{ name }}: {}", "the name of a service was expected")]
    [InlineData("services: {}", "no services were found")]
    [InlineData("- 1", "no services were found")]
    [InlineData("services: [", "no YAML")]
    [InlineData("services: { a: { cpus: many } }", "services.a.cpus: a number from 0 to 4096 was expected")]
    [InlineData("services: { a: { mem_limit: much } }", "services.a.memory: a size such as 512m or 2g was expected")]
    [InlineData("services: { a: { deploy: { replicas: -1 } } }", "services.a.deploy.replicas: a number from 0 to 1000 was expected")]
    public void Errors_name_the_place_and_what_was_expected(string text, string message)
    {
        Assert.Null(ComposeFile.Read(text, "compose.yml", "mine", 100, out IReadOnlyList<ScenarioError> errors));
        Assert.Contains(message, Assert.Single(errors).ToString(), StringComparison.Ordinal);
    }

    private static ScenarioDraft Read(string text)
    {
        ScenarioDraft? draft = ComposeFile.Read(text, "compose.yml", "mine", 100, out IReadOnlyList<ScenarioError> errors);
        Assert.Empty(errors);
        return draft!;
    }
}
