using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Writes changes of containers and hosts as values of <c>--set</c>. A host grows with its containers, so that the changed
/// scenario stays valid.</summary>
internal sealed class Changes(Deployment deployment, ScenarioOutline outline)
{
    private const int CoresMax = 1_024;

    /// <summary>Rounds up to two significant digits, because a remedy is an estimate.</summary>
    public static double Rounded(double value)
    {
        double step = Math.Pow(10, Math.Floor(Math.Log10(value)) - 1);
        return Math.Round(Math.Ceiling(Math.Round(value / step, 6)) * step, 6);
    }

    public static ByteCount Size(double bytes) => new((long)Rounded(Math.Max(1, bytes)));

    public static string Number(double value) => value.ToString("0.######", CultureInfo.InvariantCulture);

    public static string BitRate(double bitsPerSecond) => bitsPerSecond >= 1e9 ? $"{Number(Rounded(bitsPerSecond / 1e9))}Gbps"
        : $"{Number(Rounded(bitsPerSecond / 1e6))}Mbps";

    /// <summary>Sets a key in each entry that has one of the containers. The value is that of the entry's first container.</summary>
    public IEnumerable<string> OfContainers(IReadOnlyCollection<Container> containers, string key, Func<Container, string?> valueOf)
    {
        List<string?> values = [];
        int first = 0;
        foreach (int count in outline.ContainerGroups)
        {
            Container[] entry = [.. deployment.Containers.Skip(first).Take(count)];
            values.Add(entry.Any(containers.Contains) ? valueOf(entry[0]) : null);
            first += count;
        }
        return OfItems("deployment.containers", key, values);
    }

    /// <summary>Sets a key of the hosts of some containers, except where the value is null.</summary>
    public IEnumerable<string> OfHosts(IReadOnlyCollection<Container> containers, string key, Func<Host, string?> valueOf) => OfItems(
        "deployment.hosts", key, [.. deployment.Hosts.Select(host => containers.Any(c => c.Host == host.Id) ? valueOf(host) : null)]);

    /// <summary>Gives containers other memory limits.</summary>
    public IEnumerable<string> Memory(IReadOnlyCollection<Container> containers, Func<Container, ByteCount> limitOf)
    {
        string? Grown(Host host)
        {
            long needed = deployment.Containers.Where(c => c.Host == host.Id)
                .Sum(c => (containers.Contains(c) ? limitOf(c) : c.Memory).Bytes)
                + deployment.Infrastructure.Where(r => r.Host == host.Id).Sum(r => r.Memory.Bytes);
            return needed > host.Memory.Bytes ? Size(needed).ToString() : null;
        }
        return [.. OfContainers(containers, "memory", c => limitOf(c).ToString()), .. OfHosts(containers, "memory", Grown)];
    }

    /// <summary>Multiplies the cores of containers.</summary>
    public IEnumerable<string> Cores(IReadOnlyCollection<Container> containers, int factor)
    {
        double CoresOf(Container c) => containers.Contains(c) ? Math.Min(CoresMax, c.Cores * factor) : c.Cores;
        string? Grown(Host host)
        {
            double needed = deployment.Containers.Where(c => c.Host == host.Id).Sum(CoresOf)
                + deployment.Infrastructure.Where(r => r.Host == host.Id).Sum(r => r.Cores);
            // A host with two threads per core needs an even number.
            return needed > host.Cores ? Number(Math.Min(CoresMax, 2 * Math.Ceiling(needed / 2))) : null;
        }
        return [.. OfContainers(containers, "cores", c => Number(CoresOf(c))), .. OfHosts(containers, "cores", Grown)];
    }

    /// <summary>Multiplies the cores of the hosts of some containers.</summary>
    public IEnumerable<string> HostCores(IReadOnlyCollection<Container> containers, int factor) =>
        OfHosts(containers, "cores", host => Number(Math.Min(CoresMax, host.Cores * factor)));

    /// <summary>Multiplies the cores of all gateways that state some.</summary>
    public IEnumerable<string> GatewayCores(int factor)
    {
        string? OfService(Reservation r) => r is { Name: ClientTraffic.GatewayName, Cores: > 0 } ? Number(r.Cores * factor) : null;
        string? Grown(Host host) => deployment.Gateways.Where(g => g.Host == host.Id).Sum(g => g.Cores) is > 0 and var cores
            ? Number(host.Cores + (2 * Math.Ceiling(cores * (factor - 1) / 2))) : null;
        return
        [
            .. OfItems("deployment.infrastructure", "cores", [.. deployment.Infrastructure.Select(OfService)]),
            .. OfItems("deployment.hosts", "cores", [.. deployment.Hosts.Select(Grown)]),
        ];
    }

    private static IEnumerable<string> OfItems(string list, string key, List<string?> values) =>
        values.Count > 1 && values[0] is { } same && values.TrueForAll(value => value == same) ? [$"{list}[*].{key}={same}"]
        : values.Index().Where(item => item.Item is not null).Select(item => $"{list}[{item.Index}].{key}={item.Item}");
}
