using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Says where the nodes of an experiment check signatures in groups, and what a signature then costs, in nanoseconds.</summary>
public static class SignatureCosts
{
    /// <summary>Whether the nodes check signatures in groups, which they do if that saves time.</summary>
    public static bool ChecksInGroups(this ExperimentDefinition experiment) =>
        experiment is { Crypto.Scheme: SignatureScheme.Ed25519, Costs.VerifyGroupSpeedup: > 1, Live.GroupsSignatures: true };

    /// <summary>Whether the admitting nodes do so. A single request is checked by itself.</summary>
    public static bool AdmitsInGroups(this ExperimentDefinition experiment) =>
        experiment.ChecksInGroups() && !experiment.Workload.Protocol.Polls();

    /// <summary>Whether real nodes with AVX2 would form groups, but the cost table charges every signature by itself.</summary>
    public static bool OverstatesSignatures(this ExperimentDefinition experiment)
    {
        ExperimentDefinition real = experiment with { Costs = experiment.Costs with { VerifyGroupSpeedup = 2 } };
        bool formsGroups = real.AdmitsInGroups() || (real.ChecksInGroups() && experiment.Crypto.Verify != VerifyAt.Ingress);
        return formsGroups && !experiment.ChecksInGroups();
    }

    /// <summary>The time at an admitting node that has all the load it can take, so that its groups are full.</summary>
    public static double AdmissionCheckNs(this ExperimentDefinition experiment) =>
        experiment.Costs.VerifySignatureNs / (experiment.AdmitsInGroups() ? experiment.Costs.VerifyGroupSpeedup : 1);

    /// <summary>The time where a node divides some signatures among its threads, and no others join them.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="signatures">The signatures of one submission or batch.</param>
    /// <param name="threadsMax">The threads of the node; at least 1.</param>
    public static double CheckNsAmong(this ExperimentDefinition experiment, double signatures, int threadsMax)
    {
        double together = signatures / SignatureGroups.ThreadsFor(signatures, threadsMax);
        return experiment.Costs.VerifySignatureNs * (experiment.ChecksInGroups() ? experiment.Costs.VerifyShareAmong(together) : 1);
    }
}
