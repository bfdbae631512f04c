using System.Text;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Drafts;

namespace Aurigraph.Scenarios.Tests.Compose;

public sealed class ComposeProjectTests
{
    private const string Plain = "services: { validator: { image: x, cpus: 2, mem_limit: 1g, scale: 3 } }\n";
    private const string Variable = "services:\n  validator:\n    image: x\n    mem_limit: 1g\n    cpus: ";
    private const string Override = "== compose.override.yaml\nservices:\n  validator:\n    ";

    /// <summary>Projects that Docker Compose accepts, and their containers.</summary>
    public static TheoryData<string, string> Projects => new()
    {
        { Variable + "${V_A:-1}\n== .env\nV_A=8", "1 Validator 8 1024" },
        { Variable + "${V_A:-${V_B:-${V_C-3}}}\n== .env\nV_A=", "1 Validator 3 1024" },
        { Variable + "1${V_A-2}${V_A+3}${V_A:+4}${V_B+5}${V_A?no}\n== .env\nV_A=", "1 Validator 13 1024" },
        { Variable + "$V_B\n== .env\n\ufeff# sizes\nexport V_A = '4' # cores\nV_T=\"a\nV_A=9\"\nV_B=\"${V_A}.5\"", "1 Validator 4.5 1024" },
        { Variable + "${V_A:?}\n    command: echo $$V_X $${V_Y:?}\n== .env\nV_A: 6 # six", "1 Validator 6 1024" },
        { Plain + Override + "cpus: 4", "3 Validator 4 1024" },
        { Plain + Override + "scale: !reset null", "1 Validator 2 1024" },
        { Plain + "== .env\nCOMPOSE_FILE=compose.yaml:big.yaml\n== big.yaml\nservices: { validator: { scale: 5 } }", "5 Validator 2 1024" },
        { Variable + "2\n    environment: [NODES_PER_CONTAINER=5]\n" + Override + "environment: { A: b }", "1x5 Validator 2 1024" },
        { Variable + "2\n    environment: [NODES_PER_CONTAINER=5]\n" + Override + "environment: !override { A: b }", "1 Validator 2 1024" },
        { Variable + "2\n    command: [--nodes-per-container=5]\n" + Override + "command: [run]", "1 Validator 2 1024" },
        { Variable + "2\n    environment: [NODES_PER_CONTAINER]\n== .env\nNODES_PER_CONTAINER=4", "1x4 Validator 2 1024" },
        {
            Variable + "2\n    env_file: [a.env, b.env, { path: c.env, required: false }]\n== a.env\nNODES_PER_CONTAINER=2\n" +
            "== b.env\nNODES_PER_CONTAINER=3",
            "1x3 Validator 2 1024"
        },
        {
            "services:\n  validator-1: { extends: { file: sub/a.yaml, service: node }, cpus: 8 }\n" +
            "  validator-2: { extends: validator-1 }\n" +
            "== sub/a.yaml\nservices: { node: { extends: { file: b.yaml, service: node }, env_file: n.env } }\n" +
            "== sub/b.yaml\nservices: { node: { image: x, cpus: 1, mem_limit: 16g } }\n== sub/n.env\nNODES_PER_CONTAINER=2",
            "2x2 Validator 8 16384"
        },
        {
            "include: [sub/a.yaml]\nservices: { api: { image: x, cpus: 4, mem_limit: 4g } }\n== .env\nV_A=7\n== sub/.env\nV_A=5\nV_B=8\n" +
            "== sub/a.yaml\nservices: { validator: { image: x, scale: '${V_A}', cpus: $V_B, mem_limit: 1g } }",
            "1 Business 4 4096; 7 Validator 8 1024"
        },
        {
            "include: [{ path: [a.yaml, b.yaml] }]\n== a.yaml\n" + Plain + "== b.yaml\nservices: { validator: { cpus: 6 } }",
            "3 Validator 6 1024"
        },
        { Variable + "2\n  validator-2: { image: x, profiles: [spare] }", "1 Validator 2 1024" },
        {
            Variable + "2\n  validator-2: { extends: validator, profiles: [spare] }\n== .env\nCOMPOSE_PROFILES=a,spare",
            "2 Validator 2 1024"
        },
        {
            "x-a: &a { image: x, cpus: 4, mem_limit: 1g }\nservices: { validator: { scale: 3, <<: [{ cpus: 6 }, *a] } }",
            "3 Validator 6 1024"
        },
        { "services: { validator: { image: x, cpuset: '0,2,4-7', mem_limit: 1073741824 } }", "1 Validator 6 1024" },
        { "services: { validator: { image: x, cpuset: 0-7, cpus: 12, mem_limit: 1.5GB } }", "1 Validator 8 1536" },
        { "services: { validator: { image: x, cpu_quota: 50000, mem_limit: 524288k } }", "1 Validator 0.5 512" },
        { "services: { validator: { image: x, cpu_quota: 200000, cpu_period: 50000, mem_reservation: 3g } }", "1 Validator 4 3072" },
        { "services: { validator: { image: x, cpu_count: 3, mem_limit: 1t } }", "1 Validator 3 953674" },
        {
            "services: { validator: { image: x, deploy: { replicas: 5, resources: { limits: { memory: 2GiB }, " +
            "reservations: { cpus: '1.5', memory: 1g } } } } }",
            "5 Validator 1.5 2048"
        },
        { Plain + "---\nservices: { validator: { cpus: 5 } }", "3 Validator 5 1024" },
    };

    [Theory]
    [MemberData(nameof(Projects))]
    [InlineData("x-a: &a { cpus: 4, scale: 2 }\nx-b: &b { mem_limit: 2g, scale: 3 }\nservices:\n  validator:\n    <<: *a\n    <<: *b",
        "3 Validator 4 2048")]
    [InlineData("validator:\n  image: x\n  cpuset: 0-3\n  mem_limit: 1g\ndb:\n  image: postgres", "1 Validator 4 1024")]
    [InlineData(Variable + "2\n    environment: { DB_PASSWORD: '${V_A:?}' }\n    env_file: missing.env", "1 Validator 2 1024")]
    public void Values_mean_what_they_mean_to_compose(string files, string containers)
    {
        using ComposeFolder folder = new(files);

        ScenarioDraft draft = folder.Read();

        Assert.Equal(containers, ComposeFolder.Summary(draft));
        Assert.Equal("mine", ComposeFolder.Valid(draft.Text()).Name);
    }

    [RequiresTheory("docker-compose")]
    [MemberData(nameof(Projects))]
    public async Task Docker_compose_resolves_a_project_to_the_same_containers(string files, string containers)
    {
        using ComposeFolder folder = new(files);

        (int exitCode, string said) = await Tool.RunAsync("docker-compose", folder.Root, "config", "--output", "resolved.yaml");

        Assert.True(exitCode == 0, said);
        Assert.Equal(containers, ComposeFolder.Summary(folder.Read("resolved.yaml")));
    }

    [Fact]
    public void The_process_wins_over_the_env_file_and_profiles_can_be_chosen()
    {
        using ComposeFolder folder = new(Variable + "$V_A\n    profiles: [big]\n== .env\nV_A=8\nCOMPOSE_PROFILES=other");
        ComposeRequest request = new([folder.Root]) { Profiles = ["big"], Variables = name => name == "V_A" ? "3" : null };

        Assert.Equal("1 Validator 3 1024", ComposeFolder.Summary(ComposeDraft.Read(request, new("mine"))));
        Assert.Contains("no service starts: validator (--profile big)", folder.Error(), StringComparison.Ordinal);
    }

    [Fact]
    public void Files_that_are_named_together_are_merged_without_the_override_file()
    {
        using ComposeFolder folder = new(Plain + Override + "cpus: 4\n== b.yaml\nservices: { validator: { scale: 7 } }");

        Assert.Equal("7 Validator 2 1024", ComposeFolder.Summary(folder.Read("compose.yaml", "b.yaml")));
    }

    [Theory]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16", false)]
    [InlineData("utf-16BE", true)]
    public void Files_may_be_saved_on_windows(string name, bool hasMark)
    {
        using ComposeFolder folder = new("");
        var encoding = Encoding.GetEncoding(name);
        foreach ((string file, string text) in new[] { ("compose.yaml", Variable + "$V_A\n"), (".env", "V_A=8\n") })
            File.WriteAllBytes(folder[file], encoding.GetBytes((hasMark ? "\ufeff" : "") + text.ReplaceLineEndings("\r\n")));

        Assert.Equal("1 Validator 8 1024", ComposeFolder.Summary(folder.Read()));
    }

    [Theory]
    [InlineData("services: { a: { <<: *missing } }", "no YAML")]
    [InlineData("services:\n  a:\n    ports: [1\n  b: {}\n", "no YAML")]
    [InlineData("services: [", "no YAML")]
    [InlineData("services:\n  {{ name }}: {}", "the name of a service or key was expected")]
    [InlineData("services:\n  a:\n\tcpus: 1", ":3:1: no YAML: the line is indented with a tab")]
    [InlineData("```yaml\nservices:\n  a: {}\n```", ":1:1: no YAML: the line is a fence of Markdown")]
    [InlineData("services:\n  a: {}\n\u00a0\u00a0b: {}", ":3:1: the line has a no-break space")]
    [InlineData("services:\n  a:\n    image:\u00a0x\n    cpus: 1", ":3:1: no YAML: the line has a no-break space")]
    [InlineData("services: {}", "no services were found")]
    [InlineData("- 1", "no services were found")]
    [InlineData("services: { a: { cpus: 1, cpus: 2 } }", "compose.yaml:1:27: this key is written twice")]
    [InlineData("services: { a: { cpus: many } }", "services.a.cpus: a number from 0 to 4096 was expected")]
    [InlineData("services: { a: { cpuset: 7-0 } }", "services.a.cpuset: a set of CPUs such as 0-3,8 was expected")]
    [InlineData("services: { a: { mem_limit: 2x } }", "services.a.mem_limit: a size such as 512m or 2g was expected")]
    [InlineData("services: { a: { deploy: { replicas: 1001 } } }", "a.deploy.replicas: a whole number from 0 to the limit of 1000")]
    [InlineData(Variable + "${V_A:?set it}", "compose.yaml:5:11: services.validator.cpus: the variable V_A is required")]
    [InlineData(Variable + "${V_A:-1", "a `${` is not closed")]
    [InlineData(Plain + "== .env\nA=1\nB='x", ".env:2:1: a quote is not closed")]
    [InlineData("services: { a: { extends: b }, b: { extends: a } }", "extend each other in a cycle")]
    [InlineData("services: { a: { extends: { file: compose.yaml, service: a } } }", "extend each other in a cycle")]
    [InlineData("services: { a: { extends: b } }", "services.a.extends: the service that it names is not in that file")]
    [InlineData("include: [a.yaml]\n== a.yaml\ninclude: [compose.yaml]", "include each other in a cycle")]
    [InlineData("include: [a.yaml, b.yaml]\n== a.yaml\n" + Plain + "== b.yaml\n" + Plain, "rename one of them")]
    [InlineData("include: [gone.yaml]", "include: there is no file")]
    [InlineData("include: ['oci://example/stack']", "remote files are not fetched")]
    public void Errors_name_the_place_and_what_was_expected(string files, string message)
    {
        using ComposeFolder folder = new(files);

        Assert.Contains(message, folder.Error(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("the limit is 1 MB; keep only", "#", "0123456789", 100_001)]
    [InlineData("groups are nested deeper than the limit of 32", "services: ", "[", 30_000)]
    [InlineData("groups are nested deeper than the limit of 32", "x0: &a0 []\n", "x<n>: &a<n> [*a<p>]\n", 40)]
    [InlineData("variables are nested deeper than the limit of 32", "x: ", "${A:-", 30_000)]
    [InlineData("limit of 1,000,000 values", "x0: &a0 [1]\n", "x<n>: &a<n> [*a<p>, *a<p>, *a<p>, *a<p>]\n", 20)]
    [InlineData("limit of 1,000,000 values", Plain + "== .env\nA0=text\n", "A<n>=$A<p>$A<p>\n", 60)]
    [InlineData("limit of 2,000; use replicas", "services:\n", "  a<n>: {}\n", 2_001)]
    [InlineData("limit of 10,000 containers", "services:\n", "  a<n>: { scale: 1000 }\n", 11)]
    [InlineData("chain is longer than the limit of 32", "services:\n  a0: {}\n", "  a<n>: { extends: a<p> }\n", 40)]
    [InlineData("limit of 2,000 files", "include: [0.yaml]\n== 0.yaml\n", "include: [<n>.yaml, <n>.yaml]\n== <n>.yaml\n", 20)]
    public void A_project_beyond_a_limit_is_refused_with_that_limit(string message, string head, string repeated, int count)
    {
        using ComposeFolder folder =
            new(head + string.Concat(Enumerable.Range(1, count).Select(n => repeated.Replace("<n>", $"{n}").Replace("<p>", $"{n - 1}"))));

        Assert.Contains(message, folder.Error(), StringComparison.Ordinal);
    }
}
