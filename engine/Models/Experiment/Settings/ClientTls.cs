namespace Aurigraph.Experiment;

/// <summary>Where real clients use TLS. The workload can ask for it, and a closed network demands it whatever its workload.</summary>
public static class ClientTls
{
    /// <summary>Whether nodes and gateways refuse clients that send plain text.</summary>
    public static bool IsRequired(ExperimentDefinition experiment) =>
        experiment.Live.Access != ClientAccess.Closing && IsUsed(experiment);

    /// <summary>Whether our own clients use TLS for HTTP and gRPC.</summary>
    public static bool IsUsed(ExperimentDefinition experiment) => experiment.Workload.UsesTls || experiment.Live.NeedsCredentials;
}
