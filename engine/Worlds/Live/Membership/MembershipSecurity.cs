using System.Security.Cryptography.X509Certificates;
using Akka.Remote.Transport.DotNetty;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Live.Membership;

/// <summary>Secures the membership port with mutual TLS. Akka.Remote lets whoever connects send messages to any actor, so it must not talk
/// to strangers.
/// <para>With certificates, both sides need one that names a node of the scenario. With only a secret of the cluster, each node makes its
/// own certificate, which proves that it knows the secret.</para></summary>
public sealed class MembershipSecurity : IDisposable
{
    private readonly X509Certificate2? _made;

    private MembershipSecurity(X509Certificate2? made, X509Certificate2 own, Func<X509Certificate2, bool> isAccepted) =>
        (_made, Own, IsAccepted) = (made, own, isAccepted);

    /// <summary>The certificate that this side shows, with its private key.</summary>
    public X509Certificate2 Own { get; }

    /// <summary>Whether the certificate of the other side is accepted.</summary>
    public Func<X509Certificate2, bool> IsAccepted { get; }

    /// <summary>Settings for Akka.Remote.</summary>
    public DotNettySslSetup Setup => new(Own, suppressValidation: false, requireMutualAuthentication: true,
        (shown, _, _, _, _) => shown is not null && IsAccepted(shown));

    /// <summary>Chooses how to secure the port.</summary>
    /// <param name="credentials">Credentials of this node.</param>
    /// <param name="nodes">All nodes of the scenario.</param>
    /// <returns>Null if the node has neither certificates nor a secret, and therefore listens on loopback only.</returns>
    internal static MembershipSecurity? Of(NodeCredentials credentials, IReadOnlyCollection<NodeId> nodes)
    {
        // A side shows only one certificate, and members that have none of the authority accept only that of the secret.
        if (credentials.Certificates is { IsOptional: false } certificates)
            return new MembershipSecurity(null, certificates.Own, shown => certificates.IsOfNode(shown, nodes));
        return Of(credentials.Secret);
    }

    /// <summary>Accepts whoever knows a secret.</summary>
    /// <returns>Null for <see cref="ClusterSecret.None"/>.</returns>
    public static MembershipSecurity? Of(ClusterSecret secret)
    {
        if (!secret.IsSet)
            return null;
        X509Certificate2 made = secret.CreateCertificate();
        return new MembershipSecurity(made, made, secret.IsProvenBy);
    }

    /// <summary>Accepts every valid certificate of the authority, for clusters whose members have no fixed names.</summary>
    public static MembershipSecurity Of(NetworkSecurity certificates) =>
        new(null, certificates.Own, shown => certificates.ErrorOf(shown, NodeId.None) is null);

    /// <inheritdoc/>
    public void Dispose() => _made?.Dispose();
}
