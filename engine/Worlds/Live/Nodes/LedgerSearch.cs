using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Finds out whether the ledger of a scenario exists already, and with which rule for nonces. A new ledger gets safe defaults,
/// but one that exists keeps what it began with, even if its scenario never said so.
/// <para>Nodes answer without joining anything: a greeting with a digest of zeros is refused by every release, and the refusal has the
/// digest of the node's own <see cref="NetworkTerms"/>. If no node answers, the ledger counts as new. That cannot split a network: nodes
/// with different rules refuse each other, and only all of its first validators together can found a ledger.</para></summary>
public static class LedgerSearch
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <summary>The rule that the first of some data folders records; null if all are new. Changes nothing.</summary>
    public static NonceRule? InFolders(IEnumerable<string> folders) => folders.Select(In).FirstOrDefault(rule => rule is not null);

    /// <summary>Asks nodes for their rule, all at once; null if none of them runs.</summary>
    /// <param name="live">The name and the credentials of the cluster.</param>
    /// <param name="nodes">The addresses of their ports for peers.</param>
    /// <exception cref="ConnectionException">No node answers, and one refuses the credentials or belongs to another cluster.</exception>
    /// <exception cref="CertificateException">The certificates cannot be used.</exception>
    /// <exception cref="ClusterSecretException">The secret cannot be used.</exception>
    public static async Task<NonceRule?> AmongAsync(LiveSettings live, IEnumerable<NodeAddress> nodes)
    {
        ArgumentNullException.ThrowIfNull(live);
        NodeCredentials.NameHome();
        var secret = ClusterSecret.Load(live.Secret);
        using NetworkSecurity? security =
            live.Certificates is { } files ? NetworkSecurity.Load(files.Certificate, files.PrivateKey, files.Authority) : null;
        ConnectionException[] answers =
            await Task.WhenAll(nodes.Select(node => AskAsync(node, live.Cluster, secret, security))).ConfigureAwait(false);
        NonceRule[] rules = [.. answers.Where(answer => answer.Kind is RefusalKind.Inquiry or RefusalKind.Scenario or RefusalKind.Version)
            .Where(answer => !answer.Terms.IsEmpty).Select(answer => NetworkTerms.NoncesIn(answer.Terms.Span))];
        // A node that found nobody has taken the default, so the other rule is better evidence.
        if (rules.Length > 0)
            return rules.Contains(NonceRule.Any) ? NonceRule.Any : NonceRule.Ordered;
        // A guess would stay in the new folder after the operator has corrected the credentials.
        return Array.Find(answers, answer => answer.Kind is RefusalKind.Secret or RefusalKind.Certificate or RefusalKind.Cluster)
            is { } refusal ? throw refusal : null;
    }

    private static NonceRule? In(string folder)
    {
        try
        {
            return DataFolder.IdentityIn(LocalMachine.At(folder)) is not { } identity ? null
                : identity.OrdersNonces ? NonceRule.Ordered : NonceRule.Any;
        }
        catch (Exception unread) when (unread is StorageException or IOException or UnauthorizedAccessException)
        {
            // The folder is not new. Opening or verifying it comes next, and reports this error with its remedy.
            return NonceRule.Ordered;
        }
    }

    /// <summary>Returns why the connection was not made.</summary>
    private static async Task<ConnectionException> AskAsync(
        NodeAddress node, string cluster, ClusterSecret secret, NetworkSecurity? security)
    {
        var greeting = new Greeting(Handshake.Version, ConnectionKind.Client, 0, NodeId.None, NodeId.None, 0, 1,
            new byte[SocketNetworkOptions.DigestSize], cluster, Handshake.NewChallenge());
        var redial = new Redial(RedialPace.ForSilence(Patience), TimeProvider.System);
        try
        {
            (ITransport transport, _) = await Dialer.ConnectAsync(LiveNode.EndPointOf(node), greeting, secret, security, Patience, Patience,
                redial, TimeProvider.System, CancellationToken.None).ConfigureAwait(false);
            transport.Dispose();
            return new ConnectionException(RefusalKind.Garbage, $"{node} accepts a greeting without terms");
        }
        catch (ConnectionException refusal)
        {
            return refusal;
        }
    }
}
