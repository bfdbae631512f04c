namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults planted in the consensus core.</summary>
internal static partial class CoreMutants
{
    public static IReadOnlyList<Mutant> All => [.. Basics, .. Changes, .. Snapshots, .. Reads];

    /// <summary>Faults that show only when disks are lost.</summary>
    public static IReadOnlyList<Mutant> OfDiskGenerations => DiskGenerations;

    private static readonly Mutant[] Basics =
    [
        Of("a leader commits an entry of an older term by counting replicas", "Raft/HyperRaft.Commit.cs",
            " || _log.TermAt(reached) != _term", ""),
        Of("a leader counts its own log before it is durable", "Raft/HyperRaft.Commit.cs",
            "CommittedIndex(_durability.DurableIndex)", "CommittedIndex(_log.LastIndex)"),
        Of("entries are handed out to be applied before they are committed",
            new Edit("Raft/HyperRaft.Output.cs", "index <= _commit;", "index <= _log.LastIndex;"),
            new Edit("Raft/HyperRaft.Output.cs",
                "_returnedCommit = LogIndex.Max(_returnedCommit, _commit);", "_returnedCommit = LogIndex.Max(_returnedCommit, _log.LastIndex);")),
        Of("a voter votes twice in a term", "Raft/HyperRaft.Elections.cs",
            "=> _votedFor == candidate || (_votedFor.IsNone && _leader.IsNone);", "=> true;"),
        Of("a vote is forgotten on restart", "Raft/HyperRaft.cs",
            "(_term, _votedFor, _commit) = kept;", "(_term, _, _commit) = kept;"),
        Of("the term is forgotten on restart", "Raft/HyperRaft.cs",
            "(_term, _votedFor, _commit) = kept;",
            "(_, _votedFor, _commit) = kept;\n        _term = _log.LastTerm;"),
        Of("a restarted member regards its whole log as committed", "Raft/HyperRaft.cs",
            "(_term, _votedFor, _commit) = kept;",
            "(_term, _votedFor, _) = kept;\n        _commit = _log.LastIndex;"),
        Of("a refusal counts as a vote", "Raft/HyperRaft.Elections.cs",
            "_tally.Record(response.From, response.Granted);\n        SettleElection();",
            "_tally.Record(response.From, granted: true);\n        SettleElection();"),
        Of("a repeated vote counts twice", "Membership/VoteTally.cs",
            "if (position < 0 || _votes[position] is not null)", "if (position < 0)"),
        Of("a vote is sent before it is durable", "Raft/HyperRaft.Elections.cs", "_messagesAfterWrite.Add(grant);", "_messages.Add(grant);"),
        Of("a voter does not check the candidate's log", "Raft/HyperRaft.Elections.cs",
            "CanVoteFor(request.From) && _log.IsUpToDate(request.LastIndex, request.LastTerm);", "CanVoteFor(request.From);"),
        Of("a voter compares the lengths of logs but not their terms", "Log/ReplicatedLog.cs",
            "lastTerm > LastTerm || (lastTerm == LastTerm && lastIndex >= LastIndex);", "lastIndex >= LastIndex;"),
        Of("a candidate becomes leader before its own vote is durable",
            new Edit("Raft/HyperRaft.Elections.cs",
                "List<ProtocolMessage> requests =", "_tally.Record(_self, granted: true);\n        List<ProtocolMessage> requests ="),
            new Edit("Raft/HyperRaft.Elections.cs", " && _tally.HasGranted(_self)", "")),
        Of("a candidate becomes leader after winning only the pre-vote", "Raft/HyperRaft.Elections.cs",
            "if (_tally.Outcome == VoteOutcome.Won)\n            RequestVotes(isTransfer: false);\n        else if",
            "if (_tally.Outcome == VoteOutcome.Won)\n        {\n            _term = _term.Next;\n            _votedFor = _self;\n" +
                "            BecomeLeader();\n        }\n        else if"),
        Of("votes of an older term count", "Raft/HyperRaft.Messages.cs",
            "else if (message.Term < _term)", "else if (message.Term < _term && message is not VoteResponse)"),
        Of("appends of an older term are accepted", "Raft/HyperRaft.Messages.cs",
            "else if (message.Term < _term)", "else if (message.Term < _term && message is not AppendRequest)"),
        Of("a quorum is one too small", "Membership/VoterSet.cs",
            "QuorumSize = rule.Size(_members.Length);",
            "QuorumSize = Math.Max(Math.Min(1, _members.Length), rule.Size(_members.Length) - 1);"),
        Of("a learner is counted as a voter", "Raft/Replication/ProgressTracker.cs",
            "_incoming = [.. _configuration.Voters.Select(Find)];",
            "_incoming = [.. _configuration.Voters.Select((voter, place) => place == 0 && voter != _self && " +
                "_configuration.Learners.Count > 0 ? Find(_configuration.Learners[0]) : Find(voter))];"),
        Of("a new leader assumes that followers have its whole log", "Raft/Replication/Progress.cs",
            "Match = LogIndex.Zero;", "Match = next.Previous;"),
        Of("entries count as replicated when they are sent", "Raft/Replication/Progress.cs",
            "Window.Add(last, bytes);", "Window.Add(last, bytes);\n                Match = last;"),
        Of("entries are acknowledged before they are durable", "Raft/HyperRaft.Following.cs",
            "_messagesAfterWrite.Add(AppendResponse.Matched", "_messages.Add(AppendResponse.Matched"),
        Of("a repeated append is acknowledged while its entries are still being written", "Raft/HyperRaft.Following.cs",
            "else if (match <= _durability.DurableIndex)", "else if (match <= _log.LastIndex)"),
        Of("a write that was truncated counts as durable", "Raft/Durability/DurabilityTracker.cs",
            "LogIndex.Min(index, _truncatedFrom.Previous)", "LogIndex.Min(index, log.LastIndex)"),
        Of("a truncation does not lower the durable index", "Raft/Durability/DurabilityTracker.cs",
            "DurableIndex = LogIndex.Min(DurableIndex, from.Previous);", ""),
        Of("an append is accepted without checking the previous entry's term", "Raft/HyperRaft.Following.cs",
            "if (!_log.Matches(append.PreviousIndex, append.PreviousTerm))", "if (append.PreviousIndex > _log.LastIndex)"),
        Of("conflicting entries are kept", "Raft/HyperRaft.Following.cs",
            "while (known < entries.Count && _log.Matches(entries[known].Index, entries[known].Term))",
            "while (known < entries.Count && _log.Contains(entries[known].Index))"),
        Of("a late append truncates entries that do not conflict", "Raft/HyperRaft.Following.cs",
            "while (known < entries.Count && _log.Matches(entries[known].Index, entries[known].Term))", "while (false)"),
        Of("a committed entry can be truncated",
            new Edit("Raft/HyperRaft.Following.cs", "if (first <= _commit)\n            return false;", ""),
            new Edit("Raft/HyperRaft.Following.cs",
                "while (known < entries.Count && _log.Matches(entries[known].Index, entries[known].Term))", "while (false)")),
        Of("a heartbeat makes a follower commit beyond its matched index", "Raft/HyperRaft.Replication.cs",
            "var commit = LogIndex.Min(follower.Match, _commit);\n        _messages", "var commit = _commit;\n        _messages"),
        Of("a leader truncates its own log where a follower's log differs", "Raft/HyperRaft.Replication.cs",
            "if (follower.Reject(response.Index, agreed))",
            "if (agreed < _log.LastIndex && agreed >= _commit)\n            {\n                _log.TruncateFrom(agreed.Next);\n" +
                "                _durability.Truncated(agreed.Next);\n                _progress.Reset(_log.LastIndex.Next);\n" +
                "                AppendOwn(null);\n            }\n            else if (follower.Reject(response.Index, agreed))"),
        Of("a new leader replaces the last entry of its log", "Raft/HyperRaft.Elections.cs",
            "AppendOwn(payload: null);",
            "if (_log.LastIndex > _commit)\n        {\n            var own = _log.LastIndex;\n            _log.TruncateFrom(own);\n" +
                "            _durability.Truncated(own);\n        }\n\n        AppendOwn(payload: null);"),
    ];

    private static Mutant Of(string name, string file, string find, string replace) => Of(name, new Edit(file, find, replace));

    private static Mutant Of(string name, params Edit[] edits) => new(name, "engine/Protocol/Consensus", edits);
}
