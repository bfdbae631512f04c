using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Storage.Audits;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Audits;

/// <summary>Compares the acknowledged transactions with the disks of the last voters, after they have stopped. It compares by batch with
/// the log that a quorum holds, as for a simulation, and by transaction with the bodies, where each acknowledged transaction must appear
/// exactly once. On one machine, it also compares the balances with a <see cref="TransferSum"/>. It reads no clock.</summary>
/// <param name="experiment">The scenario that was run.</param>
/// <param name="hosts">The hosts, which read their own disks.</param>
/// <param name="recorder">Records of the run.</param>
/// <param name="up">Nodes that were up at the end.</param>
internal sealed class LogAudit(ExperimentDefinition experiment, ProcessGroup<IRunHost> hosts, Recorder recorder, IReadOnlySet<NodeId> up)
{
    private readonly IReadOnlyList<NodeId> _voters = [.. recorder.Members.Voters];
    private readonly IReadOnlyList<(ulong First, long Count)> _acknowledged =
        Acknowledgements.Joined(hosts.All.Select(h => h.Acknowledged));

    private int Quorum => experiment.Consensus.Quorum.Size(_voters.Count);

    /// <summary>Runs the audit.</summary>
    /// <param name="damaged">Nodes whose disk a fault has damaged. It is not read, but they still count for the quorum.</param>
    public async Task<AuditFindings> RunAsync(IReadOnlyCollection<NodeId> damaged)
    {
        // Each further round has lost another host.
        while (true)
        {
            IGrouping<IRunHost, NodeId>[] asked = [.. _voters.Except(damaged).GroupBy(hosts.Of)];
            IReadOnlyList<DiskSurvey>?[] answers = await Task.WhenAll(asked.Select(h => h.Key.SurveyAsync([.. h]))).ConfigureAwait(false);
            DiskSurvey[] disks = [.. answers.SelectMany(a => a ?? [])];
            NodeId[] unread = [.. asked.Where((_, i) => answers[i] is null).SelectMany(h => h)];
            if (await (unread.Length == 0 ? OfAllAsync(disks) : OfSomeAsync(disks, unread)).ConfigureAwait(false) is { } findings)
                return findings with { Violations = [.. findings.Violations, .. BalanceErrors(disks)], Unread = unread };
        }
    }

    private async Task<AuditFindings?> OfAllAsync(DiskSurvey[] disks)
    {
        LogIndex durable = disks.Length < Quorum ? LogIndex.Zero : disks.Select(d => d.Last).OrderDescending().ElementAt(Quorum - 1);
        LogIndex committed = durable < recorder.Commits.Committed ? durable : recorder.Commits.Committed;
        if (disks.Where(d => d.Last >= committed).MinBy(d => d.Begin) is not { } holder)
            return OfNone();
        AuditFindings? findings = await CountAsync(holder, committed).ConfigureAwait(false);
        return findings is { Lost: 0 } && hosts.All is [LocalHost local] ? WithSum(findings, local, holder.Node, committed) : findings;
    }

    /// <summary>The safety checks have compared the balances of all nodes with each other, entry by entry. So the latest stand for
    /// all.</summary>
    private AuditFindings WithSum(AuditFindings findings, LocalHost host, NodeId holder, LogIndex committed)
    {
        if (!experiment.SafetyChecks || recorder.LatestBalances is not { } balances || balances.Index > committed
            || hosts.Nodes.All(n => recorder.Commits.AppliedBy(n).Index < committed))
            return findings;
        IEnumerable<NodeId> archives = experiment.Deployment.Containers.Where(DiskFootprint.Archives).SelectMany(c => c.Nodes);
        IEnumerable<string> folders = archives.Where(up.Contains).Prepend(holder).Select(host.DataOf);
        var sum = new TransferSum(experiment, host.Driver?.Sources ?? [], _acknowledged);
        // Clients that send transfers again commit some twice, so only their own answers tell which were paid.
        ulong? hash = !experiment.Workload.Resends ? sum.BalancesHash(findings.ByBatch.Committed, committed, folders)
            : host.Driver is { KnowsAllResults: true } ? sum.BalancesHash(_acknowledged.Sum(r => r.Count), committed, []) : null;
        if (hash is not { } expected)
            return findings;
        recorder.Audited.Add(TransferSum.Property);
        string error = $"{TransferSum.Property}: they give hash {expected:x16}, but {balances.Node} has {balances.BalancesHash:x16} "
            + $"after entry {balances.Index}";
        return findings with
        {
            IsByBatchAlone = false,
            Violations = expected == balances.BalancesHash ? findings.Violations : [.. findings.Violations, error],
        };
    }

    /// <summary>If the disks that can be read meet every quorum, the most recent of their logs has all committed entries (Raft paper,
    /// section 5.4.1). Otherwise what it lacks may be on the others.</summary>
    private async Task<AuditFindings?> OfSomeAsync(DiskSurvey[] disks, NodeId[] unread)
    {
        AuditFindings? findings = OfNone();
        if (disks.OrderByDescending(d => (d.LastTerm, d.Last)).ThenBy(d => d.Begin).FirstOrDefault() is { } holder)
        {
            LogIndex known = hosts.Nodes.Select(n => recorder.Commits.AppliedBy(n).Index).Append(recorder.Commits.Committed).Max();
            findings = await CountAsync(holder, known).ConfigureAwait(false);
            // The last commits of a lost leader are in no journal.
            if (findings is { Lost: > 0 } && holder.Last > known)
                findings = await CountAsync(holder, holder.Last).ConfigureAwait(false);
        }
        return findings is null || unread.Length < Quorum ? findings : findings with
        {
            ByBatch = findings.ByBatch with { Lost = 0 },
            Missing = 0,
            Unverified = findings.Lost,
        };
    }

    private AuditFindings OfNone() => new(recorder.Acknowledgements.Audit(LogIndex.Zero, []), 0, _acknowledged.Sum(r => r.Count), []);

    private async Task<AuditFindings?> CountAsync(DiskSurvey holder, LogIndex upTo)
    {
        if (await hosts.Of(holder.Node).CountAsync(holder.Node, upTo, _acknowledged).ConfigureAwait(false) is not { } count)
            return null;
        AuditResult byBatch = recorder.Acknowledgements.AuditBatches(holder.Begin, count.Batches);
        long unacknowledged = byBatch.Unacknowledged.Where(u => !IsAlive(u.Key, byBatch, up)).Sum(u => u.Value);
        return new AuditFindings(byBatch, unacknowledged, count.Missing,
            count.Repeated > 0 ? [$"exactly once: {count.Repeated} transactions of the committed log are executed more than once"] : [])
        {
            IsByBatchAlone = holder.Begin > LogIndex.Zero,
        };
    }

    /// <summary>Checks that the balances on each disk add up and match the state of their node, and that they are the same on nodes that
    /// have applied the same entries.</summary>
    private IEnumerable<string> BalanceErrors(IEnumerable<DiskSurvey> disks)
    {
        (NodeId Node, BalanceAudit Found)[] audits = [.. disks.Where(d => d.Balances is not null)
            .Select(d => (d.Node, d.Balances! with { Accounts = LedgerSetup.AccountsOf(experiment) }))];
        foreach ((NodeId node, BalanceAudit found) in audits.Where(a => a.Found.Error is not null))
            yield return $"conservation: on the disk of {node} {found.Error}";
        foreach (IGrouping<LogIndex, (NodeId Node, BalanceAudit Found)> same in audits.GroupBy(a => a.Found.Applied))
        {
            (NodeId Node, BalanceAudit Found) first = same.First();
            foreach ((NodeId node, BalanceAudit found) in same.Where(a => a.Found.Hash != first.Found.Hash))
                yield return $"state machine safety: balances at entry {same.Key} have hash {found.Hash:x16} on the disk of {node} "
                    + $"and {first.Found.Hash:x16} on that of {first.Node}";
        }
    }

    /// <summary>Whether an origin may still learn the outcome of its batches: it is up, and the log has no batch of a later
    /// incarnation.</summary>
    private static bool IsAlive((NodeId Origin, long Incarnation) key, AuditResult audit, IReadOnlySet<NodeId> up) =>
        up.Contains(key.Origin) && !audit.Unacknowledged.Keys.Any(k => k.Origin == key.Origin && k.Incarnation > key.Incarnation);
}
