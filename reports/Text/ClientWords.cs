using Aurigraph.Experiment;

namespace Aurigraph.Reports.Text;

/// <summary>Says how the clients of a scenario submit.</summary>
internal static class ClientWords
{
    /// <summary>One or two sentences.</summary>
    public static string Of(Workload workload)
    {
        string named = $"Clients use {workload.Protocol.Name()}{(workload.UsesTls ? " with TLS" : "")}";
        return workload.Protocol switch
        {
            ClientProtocol.Driver => "Clients use the load driver's private protocol. Real ones cost more: set workload.client.protocol.",
            ClientProtocol.GrpcBatch => $"{named}: streams of batches.",
            _ => $"{named}, and ask once for each status. That costs far more than batches.",
        };
    }
}
