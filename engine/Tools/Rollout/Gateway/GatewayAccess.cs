using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;

namespace Aurigraph.Rollout.Gateway;

/// <summary>Says how clients find the gateways of a rollout.</summary>
public static class GatewayAccess
{
    private const string Finding =
        "Give clients all these addresses, or one DNS name with a record for each. If a gateway fails, they must connect to another one.";

    /// <summary>The URL of each gateway that other hosts can use, for HTTP; empty if all listen only on loopback.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    public static IReadOnlyList<string> Urls(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        string scheme = ClientTls.IsUsed(experiment) ? "https" : "http";
        return [.. PlacedGateway.Of(experiment).Where(g => g.IsOpen).Select(g => $"{scheme}://{g.Address}:{GatewayPorts.Http}")];
    }

    /// <summary>Where clients connect, or what keeps them out: a few sentences, each text for a line of its own.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    /// <exception cref="RolloutException">There are more nodes than ports.</exception>
    public static IEnumerable<string> Of(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        IReadOnlyList<PlacedGateway> gateways = PlacedGateway.Of(experiment);
        string subject = gateways.Count > 1 ? "The gateways listen" : "The gateway listens";
        if (gateways.Count == 0)
            return [$"{subject} only on loopback. For clients on other machines, give each host an address."];
        if (!gateways[0].IsOpen)
            return [$"{subject} only on loopback, because there is no token. For clients on other machines, close the network."];
        bool hasGrpc = AddressPlan.WithClientPorts(experiment).Live.Services.GrpcPort is not null;
        string where = $"Clients connect to {string.Join(" or ", Urls(experiment))}"
            + (hasGrpc ? $", and for gRPC to port {GatewayPorts.Grpc} there." : ".");
        return gateways.Count == 1 ? [where] : [where, Finding, Repeating(experiment)];
    }

    private static string Repeating(ExperimentDefinition experiment) => experiment.Storage.Nonces == NonceRule.Ordered
        ? "Nonces are ordered, so clients can safely send their open transfers again there."
        : "A transfer that they send again there can be paid twice. For safe retries, start the network with storage.nonces: ordered.";
}
