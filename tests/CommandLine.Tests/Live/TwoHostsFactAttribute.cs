namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A test that drops packets between network namespaces; skipped with a reason where that cannot be done.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class TwoHostsFactAttribute : FactAttribute
{
    public TwoHostsFactAttribute()
    {
        try
        {
            using var hosts = TwoHosts.Create();
            hosts.Cut();
        }
        catch (IOException problem)
        {
            Skip = $"Dropping packets needs Linux, root, iproute2 and nftables: {problem.Message}";
        }
    }
}
