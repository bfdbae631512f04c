using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>What a client is told about transactions that the node may have taken, and whose fate it cannot report.</summary>
internal static class ResendAdvice
{
    /// <summary>Advises sending them again only where that cannot pay twice.</summary>
    public static string For(NodeIdentity identity) => identity.OrdersNonces
        ? "a transaction without a result may still become final; send it again unchanged, to any node: its nonce is used only once"
        : "a transaction without a result may still become final, and a second copy can pay twice, because this network does not "
            + "have ordered nonces; find out from its status or the export whether it was paid";
}
