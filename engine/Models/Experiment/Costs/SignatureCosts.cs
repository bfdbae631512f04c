using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The CPU time of a signature at each place where it is checked, for formulas. All times are nanoseconds.</summary>
public static class SignatureCosts
{
    /// <summary>Whether the admitting nodes check signatures in groups. A single request is checked by itself.</summary>
    public static bool AdmitsInGroups(this ExperimentDefinition experiment) =>
        experiment.Costs.VerifyGroupSpeedup > 1 && !experiment.Workload.Protocol.Polls();

    /// <summary>The time at an admitting node that has all the load it can take, so that its groups are full.</summary>
    public static double AdmissionCheckNs(this ExperimentDefinition experiment) =>
        experiment.Costs.VerifySignatureNs / (experiment.AdmitsInGroups() ? experiment.Costs.VerifyGroupSpeedup : 1);

    /// <summary>The time where a node divides some signatures among its threads, and no others join them.</summary>
    /// <param name="costs">The costs.</param>
    /// <param name="signatures">The signatures of one submission or batch.</param>
    /// <param name="threadsMax">The threads of the node; at least 1.</param>
    public static double CheckNsAmong(this CostTable costs, double signatures, int threadsMax) =>
        costs.VerifySignatureNs * costs.VerifyShareAmong(signatures / SignatureGroups.ThreadsFor(signatures, threadsMax));
}
