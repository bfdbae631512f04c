using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Proposals.</content>
public sealed partial class HyperRaft
{
    // On a leader: the sum of QuotaSize over the entries above _commit. Not maintained in other roles.
    private long _uncommittedBytes;

    /// <summary>On a leader: the uncommitted bytes that count against <see cref="CoreOptions.MaxUncommittedBytes"/>. Otherwise 0.</summary>
    public long UncommittedBytes => _role == RaftRole.Leader ? _uncommittedBytes : 0;

    /// <summary>Proposes an entry. Accepted means appended to this leader's log, not committed. Proposals between two calls of
    /// <see cref="Drain"/> share messages and writes.</summary>
    /// <param name="payload">What the entry orders; null for an empty entry.</param>
    /// <exception cref="ArgumentException">The payload is a configuration change; use <see cref="ProposeChange"/>.</exception>
    public ProposeResult Propose(EntryPayload? payload)
    {
        if (payload is ConfigurationChange)
            throw new ArgumentException($"Propose configuration changes with {nameof(ProposeChange)}.", nameof(payload));
        if (CheckProposal() is { } refusal)
            return Refused(refusal);
        if (payload is not null && _uncommittedBytes > 0 && _uncommittedBytes + payload.QuotaSize > _options.MaxUncommittedBytes)
            return Refused(ProposeOutcome.UncommittedQuotaExceeded);
        AppendOwn(payload);
        return new ProposeResult(ProposeOutcome.Accepted, _term, _log.LastIndex, _leader);
    }

    private ProposeOutcome? CheckProposal()
    {
        if (_role != RaftRole.Leader)
            return ProposeOutcome.NotLeader;
        if (!_configuration.Contains(_self))
            return ProposeOutcome.NotMember;
        return _transferee.IsNone ? null : ProposeOutcome.TransferUnderWay;
    }

    private ProposeResult Refused(ProposeOutcome outcome) => new(outcome, _term, LogIndex.Zero, _leader);

    private void AppendOwn(EntryPayload? payload)
    {
        var entry = new LogEntry(_term, _log.LastIndex.Next, payload);
        _log.Append(entry);
        _uncommittedBytes += entry.QuotaSize;
    }
}
