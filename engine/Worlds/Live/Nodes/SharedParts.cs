using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Transactions;

namespace Aurigraph.Live.Nodes;

/// <summary>What the nodes of a process share. It outlives each of them.</summary>
/// <param name="Budget">How the memory of the process is divided.</param>
/// <param name="Compute">The threads for long work.</param>
/// <param name="Verifier">Checks signatures; null if transactions are not signed.</param>
/// <param name="Membership">The process as a member of the cluster.</param>
/// <param name="Usage">Records what the nodes use; null without journals.</param>
/// <param name="Warm">Completes when the nodes may report that they are ready.</param>
internal sealed record SharedParts(
    ProcessBudget Budget, ThreadedCompute Compute, TransferVerifier? Verifier, ClusterMembership Membership, UsageSampler? Usage,
    Task Warm);
