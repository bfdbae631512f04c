using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class HostScriptsTests : IDisposable
{
    /// <summary>Functions that print their call take the place of every program that would change this machine.</summary>
    private const string Stubs = """
        for name in docker systemctl install aurigraph-sim prometheus haproxy initdb redis-server jaeger; do
          eval "$name() { echo $name \"\$@\"; }"
        done
        id() { echo "${user:-0}"; }

        """;

    private readonly WrittenRollout _written = new(TwoHosts.Text);

    public void Dispose() => _written.Dispose();

    [Requires("bash")]
    public async Task Bash_accepts_every_script()
    {
        using var withServers = new WrittenRollout(WithServers.Text);
        foreach (string script in _written.Find("*.sh").Concat(withServers.Find("*.sh")))
            await _written.PassesAsync("bash", "-n", script);
    }

    [Requires("timeout")]
    public async Task Start_installs_the_secret_for_root_only_and_waits_until_all_nodes_are_live()
    {
        await File.WriteAllTextAsync(_written["hosts/a/probe.sh"], "echo \"$@\" >> asked; [ $(wc -l < asked) -ge 2 ]");

        string said = await _written.PassesAsync("bash", "-c", Stubs + ". hosts/a/start.sh systemd");

        Assert.Contains("install -m 600 cluster.secret /etc/aurigraph/two/a\n", said, StringComparison.Ordinal);
        Assert.Contains("systemctl enable --now aurigraph-two-validator-container-1.service ", said, StringComparison.Ordinal);
        Assert.Equal(["live 7602 7605 7611 7614", "live 7602 7605 7611 7614"], await File.ReadAllLinesAsync(_written["hosts/a/asked"]));
    }

    [Requires("timeout")]
    public async Task Start_gives_up_after_its_time_and_says_where_to_look()
    {
        await File.WriteAllTextAsync(_written["hosts/a/probe.sh"], "echo silent; exit 1");

        Assert.Equal(
            (1, "docker compose up -d\na: not all nodes are live after 1 s: silent. Nothing was stopped. See: docker compose logs\n"),
            await RunAsync(". hosts/a/start.sh compose 1"));
    }

    [Requires("bash")]
    public async Task Start_installs_passwords_for_root_only_and_names_a_server_that_does_not_answer()
    {
        using var written = new WrittenRollout(WithServers.Text);
        Task<(int, string)> WithoutRedis(string call) =>
            Tool.RunAsync("bash", written["."], "-c", Stubs + "timeout() { [[ $* != */7507* ]]; }; " + call);

        (int exit, string said) = await WithoutRedis(". hosts/b/start.sh systemd 1");

        Assert.Equal(0, exit);
        Assert.Contains("install -m 644 scenario.yaml postgres.sh jaeger.yaml /etc/aurigraph/full/b\n", said, StringComparison.Ordinal);
        Assert.Contains("install -m 600 cluster.secret postgres.password /etc/aurigraph/full/b\n", said, StringComparison.Ordinal);
        Assert.EndsWith("b: PostgreSQL answers.\nb: Jaeger answers.\n", said, StringComparison.Ordinal);

        (exit, said) = await WithoutRedis(". hosts/c/start.sh compose 1");

        Assert.Equal(1, exit);
        Assert.Contains("c: Redis does not answer on 127.0.0.4:7507. Nothing was stopped.", said, StringComparison.Ordinal);
    }

    [Requires("bash")]
    public async Task Wrong_arguments_and_missing_rights_start_nothing()
    {
        foreach (string call in (string[])[". hosts/a/start.sh", ". hosts/a/start.sh compose soon", ". hosts/a/stop.sh all"])
        {
            (int exit, string said) = await RunAsync(call);
            Assert.Equal(2, exit);
            Assert.StartsWith("usage: ", said, StringComparison.Ordinal);
        }
        Assert.Equal((2, "Only root can install units. Run: sudo bash start.sh systemd\n"),
            await RunAsync("user=1000; . hosts/a/start.sh systemd"));
    }

    [Requires("bash")]
    public async Task Stop_keeps_the_data()
    {
        Assert.Equal((0, "docker compose down\n"), await RunAsync(". hosts/b/stop.sh compose"));
        Assert.Equal((0, "systemctl disable --now aurigraph-two-validator-container-3.service aurigraph-two-prometheus.service " +
            "aurigraph-two-haproxy.service\n"), await RunAsync(". hosts/b/stop.sh systemd"));
    }

    [Requires("bash")]
    public async Task Nodes_of_a_named_host_listen_on_the_address_behind_the_name_unless_others_cannot_reach_it()
    {
        using var named = new WrittenRollout(
            TwoHosts.With("127.0.0.2", "a.example.org").Replace("localhost", "b.example.org", StringComparison.Ordinal));
        Task<(int ExitCode, string Said)> Resolving(string answer) =>
            Tool.RunAsync("bash", named["hosts/a"], "-c", $"getent() {{ {answer}; }}; . ./listen.sh echo node");

        Assert.Equal((0, "node --set live.listen=192.0.2.4\n"), await Resolving("echo 2001:db8::4 STREAM a; echo 192.0.2.4 STREAM"));
        Assert.Equal(2, (await Resolving("echo 127.0.1.1 STREAM a")).ExitCode);
        Assert.Equal(2, (await Resolving("false")).ExitCode);
    }

    private Task<(int ExitCode, string Said)> RunAsync(string call) => Tool.RunAsync("bash", _written["."], "-c", Stubs + call);
}
