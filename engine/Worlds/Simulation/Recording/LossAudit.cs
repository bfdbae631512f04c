using Aurigraph.Consensus.Log;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Checks at the end of a run that no acknowledged transaction is lost.</summary>
internal static class LossAudit
{
    /// <summary>Runs the audit, and notes a loss as a violation if safety is checked.</summary>
    public static AuditResult Run(SimulatedWorld world)
    {
        AuditResult audit = Compare(world);
        if (audit.Lost > 0 && world.Recorder.Checked.Count > 0)
        {
            world.Recorder.Safety.Note($"acknowledged is committed: {audit.Lost} transactions " +
                "were acknowledged as final and are missing from the committed log of a quorum");
        }
        return audit;
    }

    /// <summary>Compares the acknowledged transactions with the log that a quorum of validators holds durably. Validators that are down
    /// count as well. So does one that has left, if every quorum of the remaining voters contains a holder of the entry: no leader can
    /// then be elected without the entry.</summary>
    private static AuditResult Compare(SimulatedWorld world)
    {
        StoredLog[] logs = [.. world.Recorder.Members.Voters.Select(v => world.Find(v).Stores.Durable)];
        StoredLog[] departed = [.. world.Experiment.Deployment.Nodes(NodeRole.Validator).Except(world.Recorder.Members.Members)
            .Select(v => world.Find(v).Stores.Durable)];
        int quorum = world.Experiment.Consensus.Quorum.Size(logs.Length);
        for (LogIndex index = world.Recorder.Commits.Committed; index > LogIndex.Zero; index = index.Previous)
        {
            // Compacted entries are committed, and therefore the same in all logs.
            int compacted = logs.Count(log => log.BeginIndex > index);
            IGrouping<Term?, StoredLog>? holders = logs
                .Where(log => log.TermAt(index) is not null)
                .GroupBy(log => log.TermAt(index))
                .OrderByDescending(g => g.Count())
                .FirstOrDefault();
            if (holders is null)
                continue;
            int voters = holders.Count() + compacted;
            int others = departed.Count(log => log.BeginIndex > index || log.TermAt(index) == holders.Key);
            if (voters + others < quorum || voters <= logs.Length - quorum)
                continue;
            StoredLog holder = holders.First();
            return world.Recorder.Acknowledgements.Audit(holder.BeginIndex, holder.Entries.TakeWhile(e => e.Index <= index));
        }
        return world.Recorder.Acknowledgements.Audit(LogIndex.Zero, []);
    }
}
