using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class KernelSettingsTests
{
    private static readonly string Far = TwoHosts.With("1K/s", "100K/s") + "network: { default: { latency: 100ms }, window: 64MB }";

    [Fact]
    public void A_rollout_has_kernel_settings_only_if_its_design_needs_them()
    {
        var far = SampleRollout.Read(Far);

        Assert.EndsWith("\nnet.ipv4.tcp_wmem = 4096 16384 67108864\nnet.ipv4.tcp_rmem = 4096 131072 67108864\n",
            far.Files["hosts/b/sysctl.conf"], StringComparison.Ordinal);
        Assert.All((string[])["sysctl.conf", "docker-compose.yml", "README.md", "hosts/a/README.md"],
            path => Assert.Contains("net.ipv4.tcp_wmem", far.Files[path], StringComparison.Ordinal));
        Assert.Contains("sysctl.conf", Assert.Single(RolloutWarnings.Of(far.Experiment)), StringComparison.Ordinal);
        Assert.All(SampleRollout.Read(TwoHosts.Text).Files.Values.Append(far.Files["hosts/a/docker-compose.yml"]),
            text => Assert.DoesNotContain("sysctl", text, StringComparison.Ordinal));
    }

    [RequiresTheory("numfmt")]
    [InlineData("systemd", "4194304", "33554432", true, false)]
    [InlineData("compose", "33554432", "6291456", false, true)]
    [InlineData("systemd", "16777216", "16777216", false, false)]
    public async Task Start_refuses_and_names_each_buffer_that_is_too_small(
        string way, string send, string receive, bool namesSend, bool namesReceive)
    {
        using var machine = new PretendMachine();
        Directory.CreateDirectory(machine["/proc/sys/net/ipv4"]);
        await File.WriteAllTextAsync(machine["/proc/sys/net/ipv4/tcp_wmem"], $"4096\t16384\t{send}\n");
        await File.WriteAllTextAsync(machine["/proc/sys/net/ipv4/tcp_rmem"], $"4096\t131072\t{receive}\n");

        if (namesSend || namesReceive)
            await machine.RefusesAsync(Far, "a", way, "sysctl -p", "--any-buffers");
        string said = await machine.StartsAsync(Far, "a", namesSend || namesReceive ? $"{way} --any-buffers" : way);

        Assert.Equal(namesSend, said.Contains($"tcp_wmem allows only {send}", StringComparison.Ordinal));
        Assert.Equal(namesReceive, said.Contains($"tcp_rmem allows only {receive}", StringComparison.Ordinal));
        Assert.Equal(namesSend || namesReceive, said.Contains("sysctl -p", StringComparison.Ordinal));
    }
}
