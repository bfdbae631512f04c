using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>live</c>.</summary>
internal static class LiveKeys
{
    public static readonly Key<string> Node = new("node", TextShape.Node, "Name of the node.") { IsRequired = true };
    public static readonly Key<string> At = new("at", TextShape.Endpoint,
        "Host and first port of the node. It uses three consecutive ports.") { IsRequired = true };
    public static readonly GroupShape Address = new("an address", Node, At) { Flow = true };

    public static readonly Key<string> Certificate = new("certificate", TextShape.File,
        "Certificate of the nodes on this machine (PEM).") { IsRequired = true };
    public static readonly Key<string> PrivateKey = new("key", TextShape.File,
        "Private key of that certificate (PEM).") { IsRequired = true };
    public static readonly Key<string> Authority = new("authority", TextShape.File,
        "Certificate of the authority that signed the certificates of all nodes (PEM).") { IsRequired = true };
    public static readonly GroupShape Certificates = new("certificates", Certificate, PrivateKey, Authority) { Flow = true };

    public static readonly Key<string> Cluster = new("cluster", TextShape.Name,
        "Name of the cluster. Nodes of another cluster are refused.") { Default = "aurigraph" };
    public static readonly Key<string> Listen = new("listen", TextShape.Listen,
        "Address that the nodes on this machine listen on.") { Default = "127.0.0.1" };
    public static readonly Key<int> BasePort = new("basePort", Quantities.Integer.Between(1_024, 60_000),
        "First port of the first node. Each node has three ports: membership, peers and drivers, HTTP.") { Default = "7600" };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Addresses = new("addresses",
        new ListShape<KeyValues>(Address, 0, DeploymentKeys.MaxNodes),
        "Nodes whose address does not follow from `listen` and `basePort`.") { Default = "[]" };
    public static readonly Key<double> CoreShare = new("coreShare", Quantities.Probability.Positive(),
        "Share of its cores that a container gets when `run --live` limits containers. " +
        "Projections of live runs use it, too.") { Default = "1" };
    public static readonly Key<KeyValues> Tls = new("certificates", Certificates,
        "Files for mutual TLS between nodes, and between drivers and nodes.") { DefaultNote = "none: connections are not encrypted" };

    public static readonly Key<string> Secret = new("secret", TextShape.File,
        "File with the secret that nodes and drivers prove to each other: 64 hexadecimal digits. Required without certificates if " +
        "`listen` is not a loopback address.") { DefaultNote = "none; `run --live` draws one" };
    public static readonly Key<string> Token = new("token", TextShape.File,
        "File with the token that clients need to submit transactions and to read the ledger.")
    {
        DefaultNote = "none: everybody who can connect",
    };
    public static readonly Key<string> AccountSecret = new("accountSecret", TextShape.File,
        "File with the secret from which the keys of the accounts follow: 64 hexadecimal digits. A ledger cannot change its keys.")
    {
        DefaultNote = "none: the keys follow from `seed`",
    };
    public static readonly Key<ClientAccess> Access = new("access",
        new ChoiceShape<ClientAccess>(("closed", ClientAccess.Closed), ("closing", ClientAccess.Closing), ("open", ClientAccess.Open)),
        "`closed`: clients need the token and TLS. `closing`: nodes take clients and peers with and without them, so that a running " +
        "network can be closed. `open`: a new network may start beyond loopback without a token or secret keys.")
    {
        DefaultNote = "none: the credentials that are named apply; a new rollout beyond loopback is `closed`",
    };

    public static readonly Key<int> ProtocolVersion = new("protocolVersion",
        Quantities.Integer.Between(PeerVersions.Unagreed, PeerVersions.Newest),
        "Newest protocol version that a node speaks. While one node is held at a version, its network uses nothing newer, so that an " +
        $"upgrade can be taken back. Real nodes refuse a version below {PeerVersions.Oldest}.")
        { DefaultNote = "none: the newest of the release" };
    public static readonly Key<bool> GroupSignatures = new("groupSignatures", new SwitchShape(),
        "Whether nodes check Ed25519 signatures in groups where that is faster. `false` serves measurements of single checks. It " +
        "changes no verdict, so nodes may differ.") { DefaultNote = "`true`" };

    public static readonly Key<Duration> MaxStreamAge = new("maxStreamAge", Quantities.Time.Positive(),
        "A node ends each call of `SubmitBatches` between half this age and this age, so that a gateway can spread the streams evenly. " +
        "It needs ordered nonces, and clients that open a new stream.") { DefaultNote = "none: a healthy stream never ends" };

    // These three have no fixed default, so that a resolved scenario holds them only if they are set.
    public static readonly Key<bool> EmulateNetwork = new("emulateNetwork", new SwitchShape(),
        "Whether the connections of a live run get the latency, bandwidth and loss of `network`.") { DefaultNote = "`false`" };
    public static readonly Key<bool> EmulateHardware = new("emulateHardware", new SwitchShape(),
        "Whether a live run gets all budgets of the scenario: cores, memory, disks and network. `slowdown` then also slows cores and " +
        "disks, so that a scale model saturates.") { DefaultNote = "`false`" };
    public static readonly Key<double> Slowdown = new("slowdown", Quantities.Number.Between(1, 1e6),
        "Runs a scale model, simulated or live: timers, durations and network latencies are multiplied by this factor, and load and " +
        "network bandwidth are divided by it. `costs` stay as they are.") { DefaultNote = "`1`" };

    /// <summary>The keys that say how nodes are reached.</summary>
    public static readonly IReadOnlyList<Key> OfConnections = [Cluster, Listen, BasePort, Addresses, Tls, Secret, Token];

    public static readonly GroupShape Group = new("the live group", Cluster, Listen, BasePort, CoreShare, EmulateNetwork, Slowdown,
        Addresses, Tls, Secret, Token, ProtocolVersion, ServiceKeys.Postgres, ServiceKeys.Redis, ServiceKeys.Jaeger, ServiceKeys.GrpcPort,
        MaxStreamAge, EmulateHardware, AccountSecret, Access, GroupSignatures)
    {
        // Written defaults would fix the ports of a resolved scenario that leaves them open.
        Applies = (live, _) => !(live.Has(EmulateNetwork) || live.Has(Slowdown) || live.Has(ProtocolVersion) || live.Has(MaxStreamAge)
            || live.Has(EmulateHardware) || live.Has(AccountSecret) || live.Has(Access) || ServiceKeys.All.Any(live.IsWritten))
            || OfConnections.Any(live.IsWritten),
    };
}
