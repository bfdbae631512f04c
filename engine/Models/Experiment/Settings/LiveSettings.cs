using System.Net;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Settings of live runs: where nodes listen, and how connections are secured.</summary>
public sealed record LiveSettings
{
    /// <summary>Number of ports of a node: membership, peers and drivers, HTTP, in this order.</summary>
    public const int PortsPerNode = 3;

    /// <summary>The settings of a scenario that has none.</summary>
    public static LiveSettings Default { get; } = new();

    /// <summary>Name of the cluster.</summary>
    public string Cluster { get; init; } = "aurigraph";

    /// <summary>The address that nodes on this machine listen on.</summary>
    public string Listen { get; init; } = "127.0.0.1";

    /// <summary>First port of the first node.</summary>
    public int BasePort { get; init; } = 7600;

    /// <summary>The part of its cores that each container gets if control groups limit it, in (0, 1]. With it, a machine that is too small
    /// can run a design with its proportions intact.</summary>
    public double CoreShare { get; init; } = 1;

    /// <summary>Whether real connections get the latency, bandwidth and loss of the scenario's network.</summary>
    public bool EmulateNetwork { get; init; }

    /// <summary>Whether a live run also gets the disks and the shared cores of its scenario, and a slowdown divides all of its budgets. It
    /// implies <see cref="EmulateNetwork"/>.</summary>
    public bool EmulateHardware { get; init; }

    /// <summary>The factor by which the cores and disks of a live run are slowed; at least 1.</summary>
    public double HardwareSlowdown => EmulateHardware ? Slowdown : 1;

    /// <summary>The factor by which this run is a slowed scale model of its scenario; at least 1. The times and rates of the experiment
    /// already include it.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>Core seconds per second that a container gets on a machine: its part, but no more than the machine has. With emulated
    /// hardware, it is always the container's budget, so that a full machine does not pass for a full container.</summary>
    /// <param name="container">A container of the scenario.</param>
    /// <param name="machineCores">Cores of the machine.</param>
    public double CoresOf(Container container, int machineCores) => EmulateHardware
        ? container.Cores * CoreShare / Slowdown : Math.Min(container.Cores * CoreShare, machineCores);

    /// <summary>Nodes that listen elsewhere than <see cref="Listen"/> and <see cref="BasePort"/> say.</summary>
    public IReadOnlyDictionary<NodeId, NodeAddress> Addresses { get; init; } = new Dictionary<NodeId, NodeAddress>();

    /// <summary>Certificates for mutual TLS; null for unencrypted connections.</summary>
    public CertificateFiles? Certificates { get; init; }

    /// <summary>File with the secret that nodes and drivers prove to each other; null for none.</summary>
    public string? Secret { get; init; }

    /// <summary>File with the token that clients need to submit transactions and to read the ledger; null if none is needed.</summary>
    public string? Token { get; init; }

    /// <summary>File with the secret from which the keys of the accounts follow; null if they follow from the seed.</summary>
    public string? AccountSecret { get; init; }

    /// <summary>Who may use the network; null if the scenario does not say. The credentials that it names then apply.</summary>
    public ClientAccess? Access { get; init; }

    /// <summary>Whether <see cref="Access"/> calls for a token and certificates.</summary>
    public bool NeedsCredentials => Access is ClientAccess.Closed or ClientAccess.Closing;

    /// <summary>Whether peers may do without certificates. The secret then keeps strangers out, so there must be one.</summary>
    public bool TakesPlainPeers => Access == ClientAccess.Closing && Secret is not null;

    /// <summary>The newest protocol version that the nodes speak, as the scenario states it; null for the newest of the
    /// release. A stored scenario may state one that is no longer spoken.</summary>
    public int? ProtocolVersion { get; init; }

    /// <summary>The newest protocol version that the nodes really speak.</summary>
    public int NewestVersion => Math.Max(ProtocolVersion ?? PeerVersions.Newest, PeerVersions.Oldest);

    /// <summary>Whether nodes may check several signatures at once. No verdict depends on it.</summary>
    public bool GroupsSignatures { get; init; } = true;

    /// <summary>The age by which a node ends a call of <c>SubmitBatches</c>; positive, or null for never.</summary>
    public Duration? StreamAgeMax { get; init; }

    /// <summary>The programs beside the nodes that they use.</summary>
    public LiveServices Services { get; init; } = LiveServices.None;

    /// <summary>Why nodes must not listen with these settings, as a clause with a remedy; null if they may.</summary>
    /// <param name="who">The subject of the clause, such as the name of a node.</param>
    public string? ExposureOf(string who) =>
        NeedsCredentials && (Token is null || Certificates is null)
            ? $"{who} cannot follow `live.access` without a token and certificates. Set `live.token` and `live.certificates`, or let "
                + "`rollout` generate them."
        : Certificates is not null || Secret is not null || IPAddress.IsLoopback(IPAddress.Parse(Listen)) ? null
        : $"{who} would listen on {Listen}, where anyone could join the cluster. Set `live.secret` to a file with the output of "
            + "`openssl rand -hex 32`, the same for all nodes; or set `live.certificates`, or listen on 127.0.0.1.";
}

/// <summary>The address of a node.</summary>
/// <param name="Host">Host name or IP address.</param>
/// <param name="Port">The first of its ports.</param>
public sealed record NodeAddress(string Host, int Port)
{
    /// <summary>Whether an address or a name means the machine itself.</summary>
    public static bool IsLoopback(string host) => IPAddress.TryParse(host, out IPAddress? address)
        ? IPAddress.IsLoopback(address) : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
}

/// <summary>Files of a machine's certificate, in PEM format.</summary>
/// <param name="Certificate">The certificate.</param>
/// <param name="PrivateKey">The private key.</param>
/// <param name="Authority">The certificate of the authority that signed it.</param>
public sealed record CertificateFiles(string Certificate, string PrivateKey, string Authority);
