using Aurigraph.Experiment;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Scenarios.Tests.Compose;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Drafts;

public sealed class ComposeDraftTests
{
    private const string Tuned = """
        services:
          ledger:
            image: aurigraph/v11:11.4.4
            scale: 4
            cpus: 12
            mem_limit: 384M
            environment:
              NODE_TYPE: validator
              AURIGRAPH_NODES_PER_CONTAINER: "5"
              JAVA_OPTS: "-XX:+UseG1GC -Xms256m -Xmx512m"
              THREAD_POOL_SIZE: "256"
              BATCH_SIZE: "50000"
              LEVELDB_CACHE_MB: "100"
              REDIS_CACHE_SIZE: 1g
              CONSENSUS_TIMEOUT_MS: "150"
              HEARTBEAT_MS: "50"
              DB_PASSWORD: hunter2
        """;

    [Theory]
    [InlineData("validator-1 validator-2 validator-3 non-validator cache-invalidator=web gateway", 3, 1, 1)]
    [InlineData("validator-us-ca=acme/client validator-eu=acme/client validator-init=acme/client", 2, 0, 0)]
    [InlineData("abci0=app abci1=app node0=core node1=fork", 2, 0, 0)]
    [InlineData("leader follower-1 follower-2", 3, 0, 0)]
    [InlineData("validator1 validator2 follower validator-api validator-db=postgres:17 validator-exporter", 2, 1, 1)]
    [InlineData("etcd1=quay.io/coreos/etcd:v3.6 etcd2=quay.io/coreos/etcd:v3.6 etcd3=bitnami/etcd app=shop prom=prom/prometheus", 3, 0, 0)]
    [InlineData("validator etcd1=etcd etcd2=etcd etcd3=etcd", 1, 0, 0)]
    [InlineData("n1=nats:2 n2=nats:2 n3=nats:2 shell=natsio/nats-box stats=natsio/prometheus-nats-exporter", 3, 0, 0)]
    [InlineData("node0=tendermint/localnode node1=tendermint/localnode node2=tendermint/localnode node3=tendermint/localnode", 4, 0, 0)]
    [InlineData("validator1=besu validator2=besu rpcnode=besu member1besu=besu member1tessera=tessera explorer=quorum-explorer", 2, 2, 0)]
    [InlineData("orderer.example.com=fabric-orderer orderer2.example.com=fabric-orderer peer0.org1.example.com=fabric-peer " +
        "ca_orderer=fabric-ca cli=fabric-tools couchdb0=couchdb", 2, 1, 0)]
    [InlineData("a=vault.example.com/acme-consulting/node:1-postgres b=vault.example.com/acme-consulting/node:2", 2, 0, 0)]
    public void Names_and_images_tell_who_votes(string services, int validators, int business, int slim)
    {
        using ComposeFolder folder = new("services:\n" + string.Concat(services.Split(' ').Select(s => s.Split('='))
            .Select(s => $"  {s[0]}: {{ image: '{s.ElementAtOrDefault(1) ?? "mine"}' }}\n")));

        ContainerDraft[] read = [.. folder.Read().Containers.Where(c => !c.Origin!.StartsWith("added", StringComparison.Ordinal))];

        int Count(NodeRole role) => read.Where(c => c.Role == role).Sum(c => c.Count);
        Assert.Equal((validators, business, slim), (Count(NodeRole.Validator), Count(NodeRole.Business), Count(NodeRole.Slim)));
    }

    [Fact]
    public void What_the_file_does_not_say_is_called_a_guess()
    {
        using ComposeFolder folder = new("services: { a: { image: mine, cpus: $V_CPUS }, b: { image: mine }, db: { image: postgres } }");

        ScenarioDraft draft = folder.Read();

        Assert.Equal(["a, b; role and cores and memory guessed", "added: a network needs them; count and cores and memory guessed"],
            draft.Containers.Select(c => c.Origin));
        Assert.All(["V_CPUS is not set", "beside the ledger: db.", "One node per container is a guess", "guess: the load (--rate)"],
            remark => Assert.Contains(remark, draft.Text(), StringComparison.Ordinal));
    }

    [Fact]
    public void Variables_give_the_settings_and_the_others_are_listed()
    {
        using ComposeFolder folder = new(Tuned);

        string text = folder.Read().Text();

        ExperimentDefinition read = ComposeFolder.Valid(text);
        Container first = read.Deployment.Containers[0];
        Assert.Equal((20, 256, 384L << 20), (read.Deployment.Nodes(NodeRole.Validator).Count(), first.Threads, first.Memory.Bytes));
        Assert.Equal((Duration.FromMilliseconds(150), Duration.FromMilliseconds(50), 50_000),
            (read.Consensus.ElectionTimeoutMin, read.Consensus.Heartbeat, read.Batching.MaxTransactions));
        Assert.All(["cache: 100MB", "not read: REDIS_CACHE_SIZE, DB_PASSWORD.", "heap may grow beyond the memory limit"],
            part => Assert.Contains(part, text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("command: etcd --election-timeout 2500 --heartbeat-interval=250", 2_500, 250)]
    [InlineData("environment: [ETCD_ELECTION_TIMEOUT=500, ETCD_HEARTBEAT_INTERVAL=50]", 500, 50)]
    [InlineData("environment: [RAFT_ELECTION_TIMEOUT=2s, WS_HEARTBEAT=30s]", 2_000, 100)]
    [InlineData("restart: always", 1_000, 100)]
    public void Flags_and_variables_of_etcd_give_the_time_outs(string key, int election, int heartbeat)
    {
        using ComposeFolder folder = new($"services:\n  etcd:\n    image: etcd\n    scale: 3\n    {key}");

        ExperimentDefinition read = ComposeFolder.Valid(folder.Read().Text());

        Assert.Equal((Duration.FromMilliseconds(election), Duration.FromMilliseconds(heartbeat)),
            (read.Consensus.ElectionTimeoutMin, read.Consensus.Heartbeat));
    }

    [Theory]
    [InlineData("THREAD_POOL_SIZE=64, CONSENSUS_THREADS=4", "threads: 64", "not read: CONSENSUS_THREADS.")]
    [InlineData("MAX_BATCH_SIZE=900, BATCH_SIZE=500", "maxTransactions: 500", "not read: MAX_BATCH_SIZE.")]
    [InlineData("CACHE_SIZE=100000, TX_CACHE_MB=5", "The cache is a guess", "not read: CACHE_SIZE, TX_CACHE_MB.")]
    [InlineData("LEVELDB_CACHE_SIZE=200", "cache: 200MB", "unit of cache guessed")]
    [InlineData("MIN_ELECTION_TIMEOUT=150, MAX_ELECTION_TIMEOUT=400", "{ min: 150ms, max: 400ms }", "unit guessed")]
    [InlineData("HEARTBEAT_INTERVAL=1s", "electionTimeout: 10000ms", "guessed: ten heartbeats")]
    [InlineData("NODE_ROLE=observer", "role: slim", "validator; role guessed")]
    public void A_doubtful_variable_is_named(string variables, string value, string remark)
    {
        using ComposeFolder folder = new($"services: {{ validator: {{ cpus: 2, mem_limit: 2g, environment: [{variables}] }} }}");

        string text = folder.Read().Text();

        Assert.All([value, remark], part => Assert.Contains(part, text, StringComparison.Ordinal));
        Assert.Equal("mine", ComposeFolder.Valid(text).Name);
    }

    [Fact]
    public void The_choices_of_the_user_win()
    {
        using ComposeFolder folder = new(Tuned);
        DraftChoices choices = new("mine") { Validators = 7, Cores = 3, Memory = new ByteCount(1 << 30), Rate = 50, Network = "lan-1g" };

        ScenarioDraft draft = ComposeDraft.Read(new([folder.Root]), choices);

        Assert.Equal(("7x5 Validator 3 1024", 50d, "lan-1g"), (ComposeFolder.Summary(draft), draft.Rate, draft.Network));
    }

    [Fact]
    public void Secrets_reach_neither_the_scenario_nor_an_error()
    {
        using ComposeFolder folder = new("""
            services:
              validator:
                env_file: [.env, "${API_TOKEN}.env"]
                command: run --password --hunter2 --key=hunter2 -phunter2
                environment: { BATCH_SIZE: $DB_PASSWORD }
            == .env
            API_TOKEN=hunter2
            DB_PASSWORD=424242
            hunter2base64==
            """);

        Assert.DoesNotMatch("hunter2|424242", folder.Read().Text());
        folder.Write("compose.yaml", "include: [$API_TOKEN]");
        Assert.DoesNotContain("hunter2", folder.Error(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r")]
    [InlineData("\u0085")]
    [InlineData("\u2028")]
    public void Names_stay_within_their_comments(string lineBreak)
    {
        string name = $"c{lineBreak}seed: 7 #", quoted = $"\"c\\u{(int)lineBreak[0]:x4}seed: 7 #\"";
        using ComposeFolder folder = new("");
        folder.Write(name, $"services:\n  {quoted}: {{ environment: {{ {quoted}: 1 }} }}\n  b: {{ profiles: [{quoted}] }}");

        string text = folder.Read(name).Text(name);

        Assert.DoesNotContain($"{lineBreak}seed", text, StringComparison.Ordinal);
        Assert.Equal("mine", ComposeFolder.Valid(text).Name);
    }
}
