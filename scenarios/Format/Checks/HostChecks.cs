using System.Globalization;
using System.Net;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the hosts of containers and reservations exist and are large enough, and that their addresses fit
/// together.</summary>
internal sealed class HostChecks
{
    private readonly KeyValues _values;
    private readonly Dictionary<string, Host> _hosts = [];
    private readonly ReadContext _context;

    private HostChecks(KeyValues values, ReadContext context) => (_values, _context) = (values, context);

    /// <summary>Adds an error for each problem.</summary>
    /// <param name="values">The deployment as written.</param>
    /// <param name="deployment">The deployment as built.</param>
    /// <param name="client">The group <c>workload.client</c>; null if it has errors.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues values, Deployment deployment, KeyValues? client, ReadContext context)
    {
        HostChecks checks = new(values, context);
        checks.Collect(deployment);
        checks.Addresses();
        foreach (ListItem<KeyValues> group in values.Get(DeploymentKeys.Containers))
            checks.Container(group.Value);
        checks.Reservations(deployment);
        if (client?.GetOr(WorkloadKeys.ClientHost, null) is { } host)
            checks.Known(client, WorkloadKeys.ClientHost, host, out _);
    }

    private void Collect(Deployment deployment)
    {
        IReadOnlyList<ListItem<KeyValues>> written = _values.Readable(DeploymentKeys.Hosts);
        for (int i = 0; i < written.Count; i++)
        {
            KeyValues host = written[i].Value;
            if (!_hosts.TryAdd(deployment.Hosts[i].Id, deployment.Hosts[i]))
                Add(host, HostKeys.Id, $"two hosts have the id `{deployment.Hosts[i].Id}`; each needs its own");
            if (host.Has(HostKeys.SmtYield) && host.Get(HostKeys.SmtYield) < 1 && host.Get(HostKeys.Cores) % 2 != 0)
                Add(host, HostKeys.Cores, $"with `smtYield` {Text(host.Get(HostKeys.SmtYield))} the host has two threads per core; " +
                    $"their number must be even, not {host.Get(HostKeys.Cores)}");
        }
    }

    private void Addresses()
    {
        List<KeyValues> hosts = [.. _values.Readable(DeploymentKeys.Hosts).Select(h => h.Value)];
        if (hosts.Find(h => h.Has(HostKeys.Address)) is not { } first)
            return;
        Dictionary<string, string> owners = new(StringComparer.OrdinalIgnoreCase);
        foreach (KeyValues host in hosts)
        {
            string id = host.Get(HostKeys.Id);
            if (!host.TryGet(HostKeys.Address, out string? address))
                Add(host, HostKeys.Id,
                    $"`{id}` has no `address`, but `{first.Get(HostKeys.Id)}` has one; give every host an address, or none");
            else if (!owners.TryAdd(address, id))
                Add(host, HostKeys.Address, $"`{owners[address]}` has the address `{address}` too; give each host its own, " +
                    "such as 127.0.0.2 and 127.0.0.3 to try them on one machine");
            else if (IsLoopback(address) != IsLoopback(first.Get(HostKeys.Address)))
                Add(host, HostKeys.Address, $"`{address}` and `{first.Get(HostKeys.Address)}` cannot reach each other, because only " +
                    "one of them is a loopback address; write the addresses that the hosts have in their common network");
        }
    }

    private static bool IsLoopback(string address) => IPAddress.TryParse(address, out IPAddress? parsed)
        ? IPAddress.IsLoopback(parsed) : address.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    private void Container(KeyValues group)
    {
        if (group.TryGet(DeploymentKeys.NetworkHost, out string? onNetwork) && onNetwork != Experiment.Container.NoHost)
            Known(group, DeploymentKeys.NetworkHost, onNetwork, out _);
        bool quota = group.TryGet(DeploymentKeys.CpuLimit, out CpuLimit limit) && limit == CpuLimit.Quota;
        if (!group.TryGet(DeploymentKeys.Host, out string? name))
        {
            if (quota)
                Add(group, DeploymentKeys.CpuLimit,
                    "a quota needs a host and the container has none; set `host` to one of `deployment.hosts`, or write `pinned`");
            return;
        }
        if (!Known(group, DeploymentKeys.Host, name, out Host? host))
            return;
        if (group.TryGet(DeploymentKeys.Region, out string? region) && host.Region is { } other && other != region)
            Add(group, DeploymentKeys.Region,
                $"a container of the region `{region}` is on `{host.Id}`, which is in `{other}`; state the region only for the host");
        double cores = group.Get(DeploymentKeys.Cores);
        if (cores > host.Cores)
            Add(group, DeploymentKeys.Cores, $"the container has {Text(cores)} cores, but its host `{host.Id}` has only {host.Cores}");
        if (group.Get(DeploymentKeys.Memory) > host.Memory)
            Add(group, DeploymentKeys.Memory,
                $"the limit is {group.Get(DeploymentKeys.Memory)}, but the host `{host.Id}` has only {host.Memory}");
    }

    private void Reservations(Deployment deployment)
    {
        foreach (KeyValues reservation in _values.Readable(DeploymentKeys.Infrastructure).Select(r => r.Value))
            Known(reservation, HostKeys.ReservationHost, reservation.Get(HostKeys.ReservationHost), out _);
        foreach (Host host in _hosts.Values)
        {
            List<KeyValues> here = [.. _values.Readable(DeploymentKeys.Infrastructure).Select(r => r.Value)
                .Where(r => r.Get(HostKeys.ReservationHost) == host.Id)];
            double cores = here.Sum(r => r.Get(HostKeys.ReservedCores));
            ByteCount memory = new(here.Sum(r => r.Get(HostKeys.ReservedMemory).Bytes));
            bool isUsed = deployment.Containers.Any(c => c.Host == host.Id);
            if (here.Count > 0 && (isUsed ? cores >= host.Cores : cores > host.Cores))
                Add(here[^1], HostKeys.ReservedCores,
                    $"{Text(cores)} cores of `{host.Id}` are reserved, and it has {host.Cores}; leave some for containers");
            if (here.Count > 0 && memory >= host.Memory)
                Add(here[^1], HostKeys.ReservedMemory,
                    $"{memory} of `{host.Id}` are reserved, and it has {host.Memory}; leave some for containers");
        }
    }

    private bool Known(KeyValues values, Key<string> key, string name, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Host? host)
    {
        if (_hosts.TryGetValue(name, out host))
            return true;
        string known = _hosts.Count == 0
            ? "; `hosts` is missing" : NearestName.Hint(name, _hosts.Keys) + $" (it has {NearestName.List(_hosts.Keys)})";
        Add(values, key, $"the deployment has no host `{name}`{known}");
        return false;
    }

    private void Add(KeyValues values, Key key, string message) => _context.Errors.Add(values.At(key), values.PathOf(key), message);

    private static string Text(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);
}
