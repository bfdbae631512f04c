using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Audits;

/// <summary>Results of an audit of the logs.</summary>
/// <param name="ByBatch">Result of the comparison by batch.</param>
/// <param name="CommittedUnacknowledged">Transactions in the log that were never acknowledged.</param>
/// <param name="Missing">Transactions that were acknowledged to a driver but are missing, counted one by one.</param>
/// <param name="Violations">Descriptions of the safety violations other than missing transactions.</param>
internal sealed record AuditFindings(AuditResult ByBatch, long CommittedUnacknowledged, long Missing, IReadOnlyList<string> Violations)
{
    /// <summary>Acknowledged transactions that are missing. Both counts find mostly the same transactions, but each finds some that the
    /// other does not.</summary>
    public long Lost => Math.Max(ByBatch.Lost, Missing);

    /// <summary>Whether transactions could not be counted one by one, because the log was compacted, and could not be added up
    /// either.</summary>
    public bool IsByBatchAlone { get; init; }

    /// <summary>Voters whose disks could not be read, because their hosts are lost.</summary>
    public IReadOnlyList<NodeId> Unread { get; init; } = [];

    /// <summary>Acknowledged transactions that are on no disk that was read, while those that were not read are a quorum.</summary>
    public long Unverified { get; init; }

    /// <summary>Descriptions of all safety violations.</summary>
    public IEnumerable<string> AllViolations()
    {
        if (ByBatch.Lost > 0)
            yield return $"acknowledged is committed: {ByBatch.Lost} transactions "
                + "were acknowledged as final and are missing from the committed log of a quorum";
        if (Missing > 0)
            yield return $"acknowledged is committed: {Missing} transactions "
                + "that were acknowledged to the driver are missing from the committed log";
        foreach (string violation in Violations)
            yield return violation;
    }

    /// <summary>What the audit could not do.</summary>
    public IEnumerable<Warning> Warnings()
    {
        if (Unread.Count > 0)
            yield return new Warning("live.audit-incomplete", $"The disks of {string.Join(", ", Unread)} could not be read. "
                + (Unverified > 0
                    ? $"{Counted.With(Unverified, "acknowledged transaction", "is", "are")} on none of the others, and may be lost or not."
                    : Lost > 0 ? "They are no quorum, so the others must hold all that was acknowledged."
                    : "The others hold every acknowledged transaction that the run knows of."));
        if (IsByBatchAlone)
            yield return new Warning("live.audit-by-batch",
                "The logs were compacted during the run, so acknowledgements were compared with them by batch, not by transaction. "
                + "A larger `consensus.retainedEntries` keeps the whole logs.");
    }
}
