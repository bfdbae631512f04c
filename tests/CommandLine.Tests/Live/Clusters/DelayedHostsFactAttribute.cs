namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>A test on <see cref="DelayedHosts"/>; skipped with a reason where they cannot be made.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DelayedHostsFactAttribute : FactAttribute
{
    private static readonly Lazy<string?> Lack = new(() =>
    {
        try
        {
            using var hosts = new DelayedHosts(TimeSpan.Zero);
            hosts.Cut(1);
            return null;
        }
        catch (IOException problem)
        {
            return $"Such hosts need Linux 5.6, root, TUN, util-linux, iproute2 and nftables: {problem.Message}";
        }
    });

    public DelayedHostsFactAttribute() => Skip = Lack.Value;
}
