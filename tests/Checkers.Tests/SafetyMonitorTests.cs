using Aurigraph.Units;

namespace Aurigraph.Checkers.Tests;

public sealed class SafetyMonitorTests
{
    private static readonly NodeId One = NodeId.Validator(1);
    private static readonly NodeId Two = NodeId.Validator(2);
    private static readonly NodeId Three = NodeId.Validator(3);
    private static readonly NodeId Origin = NodeId.Business(1);

    private readonly SafetyMonitor _monitor = new(VotingConfiguration.Of(3, QuorumRule.Majority), hasSeparateBodies: true);

    [Fact]
    public void It_is_silent_on_a_correct_history()
    {
        PlayCorrectHistory();
        Assert.Empty(_monitor.Violations);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_follower_that_reports_a_commit_before_its_leader_is_judged_by_the_voters_of_the_leader(bool leaderLostItsDisk)
    {
        SafetyMonitor monitor = LeaderWithThreeOfFourVoters();
        monitor.Durable(One, Entries.Behind(0, 1, 1));
        monitor.Durable(Two, Entries.Behind(0, 1, 1));
        if (leaderLostItsDisk)
        {
            monitor.DiskGenerationBegan(One, 9);
            monitor.ConfigurationAdopted(One, LogIndex.Zero, VotingConfiguration.Of(4, QuorumRule.Majority));
        }
        monitor.Committed(Two, isLeader: false, Entries.Behind(0, 1, 1));
        Assert.Empty(monitor.Violations);
    }

    [Fact]
    public void It_finds_a_follower_that_counts_an_entry_without_a_quorum_of_its_leader()
    {
        SafetyMonitor monitor = LeaderWithThreeOfFourVoters();
        monitor.Durable(Two, Entries.Behind(0, 1, 1));
        monitor.Durable(NodeId.Validator(4), Entries.Behind(0, 1, 1));
        monitor.Committed(Two, isLeader: false, Entries.Behind(0, 1, 1));
        Assert.Contains("only 1 of 3 voters", Assert.Single(monitor.Violations), StringComparison.Ordinal);
    }

    [Fact]
    public void It_finds_a_second_leader_of_a_term() => Finds("election safety", () => _monitor.LeaderView(Two, new Term(1), Two));

    [Fact]
    public void It_finds_a_leader_elected_with_the_vote_of_a_voter_that_lost_its_disk()
    {
        _monitor.DiskGenerationBegan(Two, 9);
        _monitor.Voted(Two, 9, new Term(1), One);
        _monitor.LeaderView(One, new Term(1), One);
        Assert.StartsWith("votes are remembered", Assert.Single(_monitor.Violations), StringComparison.Ordinal);
    }

    [Fact]
    public void A_vote_counts_only_for_the_disk_generation_in_the_configuration()
    {
        _monitor.DiskGenerationBegan(Two, 9);
        _monitor.ConfigurationAdopted(One, LogIndex.Zero,
            new VotingConfiguration([One, Two, Three], QuorumRule.Majority, diskGenerations: n => n == Two ? 9 : 0));
        _monitor.Voted(Two, 9, new Term(1), One);
        _monitor.LeaderView(One, new Term(1), One);
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void A_restarted_node_keeps_the_disk_generations_of_the_founders()
    {
        _monitor.DiskGenerationBegan(Two, 9);
        _monitor.ConfigurationAdopted(One, LogIndex.Zero,
            new VotingConfiguration([One, Two, Three], QuorumRule.Majority, diskGenerations: n => n == Two ? 9 : 0));
        _monitor.Restarted(One, new LogIndex(7), []);
        _monitor.Voted(Two, 9, new Term(1), One);
        _monitor.LeaderView(One, new Term(1), One);
        Assert.Empty(_monitor.Violations);
    }

    [Theory]
    [InlineData(13, 0)]
    [InlineData(14, 1)]
    public void A_restarted_node_needs_a_quorum_of_the_voters_in_its_checkpoint(long checkpoint, int violations)
    {
        _monitor.ConfigurationAdopted(One, new LogIndex(14), VotingConfiguration.Of(4, QuorumRule.Majority));
        _monitor.Restarted(One, new LogIndex(checkpoint), []);
        _monitor.Voted(Three, 0, new Term(5), One);
        _monitor.LeaderView(One, new Term(5), One);
        Assert.Equal(violations, _monitor.Violations.Count);
    }

    [Fact]
    public void A_follower_that_removes_committed_entries_is_found() => Finds("state machine safety: validator-1 removed", () =>
    {
        _monitor.LeaderView(One, new Term(2), Two);
        _monitor.LogTruncated(One, new Term(2), new LogIndex(4));
        _monitor.LogTruncated(One, new Term(2), new LogIndex(3));
    });

    [Fact]
    public void It_finds_an_entry_that_a_leader_commits_too_early()
    {
        Finds("committed is durable", () => _monitor.Committed(One, isLeader: true, [Entries.Entry(1, 4)]));
    }

    [Fact]
    public void A_follower_may_learn_of_a_commit_before_its_own_disk_holds_it()
    {
        PlayCorrectHistory();
        _monitor.LogAppended(Three, [.. Enumerable.Range(1, 3).Select(i => Entries.Entry(1, i))]);
        _monitor.Committed(Three, isLeader: false, [Entries.Entry(1, 1), Entries.Entry(1, 2), Entries.Entry(1, 3)]);
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void It_finds_a_different_entry_at_a_committed_index() =>
        Finds("state machine safety", () => _monitor.Committed(Two, isLeader: false, [Entries.Entry(1, 1, content: 9)]));

    [Fact]
    public void It_finds_a_different_state_at_an_applied_index() =>
        Finds("state hash agreement", () => _monitor.Applied(Three, new LogIndex(1), NodeId.None, 0, 0, skipped: false, content: 7,
            stateHash: 999));

    [Fact]
    public void It_finds_a_batch_that_is_applied_twice() =>
        Finds("applied exactly once", () => _monitor.Applied(One, new LogIndex(3), Origin, 1, 3, skipped: false, content: 7,
            stateHash: 30));

    [Fact]
    public void It_finds_a_gap_in_an_origins_batches() => Finds("origin order", () =>
    {
        _monitor.BodyDurable(One, Origin, 1, 5, content: 7);
        _monitor.Applied(One, new LogIndex(3), Origin, 1, 5, skipped: false, content: 7, stateHash: 30);
    });

    [Fact]
    public void A_skipped_batch_is_not_checked()
    {
        PlayCorrectHistory();
        _monitor.Applied(One, new LogIndex(3), Origin, 1, 3, skipped: true, content: 7, stateHash: 30);
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void It_finds_a_node_that_stopped_itself() => Finds("validator-2 stopped: of a test", () => _monitor.Failed(Two, "of a test"));

    [Fact]
    public void It_keeps_a_hundred_violations_and_no_more()
    {
        for (int i = 0; i < 150; i++)
            _monitor.Note($"violation {i}");
        Assert.Equal(100, _monitor.Violations.Count);
        Assert.Equal("violation 0", _monitor.Violations[0]);
    }

    [Fact]
    public void It_finds_a_leader_that_removes_its_own_entries() =>
        Finds("leader append-only", () => _monitor.LogTruncated(One, new Term(1), new LogIndex(4)));

    [Fact]
    public void It_finds_an_entry_that_follows_a_different_one_than_elsewhere() =>
        Finds("log matching", () => _monitor.LogAppended(Three, [Entries.Entry(1, 1, content: 7)]));

    [Fact]
    public void It_finds_a_leader_that_lacks_committed_entries() =>
        Finds("leader completeness", () => _monitor.LeaderView(Three, new Term(2), Three));

    [Fact]
    public void It_finds_a_configuration_that_is_not_one_step_from_the_last() =>
        Finds("configuration safety", () => _monitor.ConfigurationAdopted(One, new LogIndex(3),
            VotingConfiguration.Of(9, QuorumRule.Majority)));

    [Fact]
    public void It_finds_two_unapplied_configuration_changes() => Finds("configuration safety", () =>
    {
        _monitor.ChangeAppended(One, new LogIndex(4));
        _monitor.ChangeAppended(One, new LogIndex(5));
    });

    [Fact]
    public void A_configuration_change_that_was_truncated_does_not_count()
    {
        PlayCorrectHistory();
        _monitor.ChangeAppended(Two, new LogIndex(4));
        _monitor.LogTruncated(Two, new Term(2), new LogIndex(4));
        _monitor.ChangeAppended(Two, new LogIndex(5));
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void A_configuration_change_in_a_log_that_a_snapshot_replaced_does_not_count()
    {
        PlayCorrectHistory();
        _monitor.ChangeAppended(Two, new LogIndex(6));
        _monitor.LogReplaced(Two, new LogIndex(4), new Term(1));
        _monitor.ChangeAppended(Two, new LogIndex(5));
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void It_finds_an_entry_without_its_body() =>
        Finds("body before entry", () => _monitor.BatchNamed(One, new Term(1), new LogIndex(4), Origin, 1, 4, content: 7));

    [Fact]
    public void It_finds_an_acknowledgement_of_a_batch_that_no_validator_applied() =>
        Finds("acknowledged is committed", () => _monitor.Acknowledged(Origin, 1, 4, content: 7));

    [Fact]
    public void It_finds_an_acknowledgement_of_a_different_batch_than_the_one_applied() =>
        Finds("acknowledged is committed: business-1 was told that batch business-1/1/4 is final, but validators applied different content",
            () =>
    {
        _monitor.BodyDurable(One, Origin, 1, 4, content: 7);
        _monitor.Applied(One, new LogIndex(3), Origin, 1, 4, skipped: false, content: 7, stateHash: 30);
        _monitor.Acknowledged(Origin, 1, 4, content: 8);
    });

    [Fact]
    public void It_finds_a_batch_that_is_applied_before_it_is_committed() =>
        Finds("state machine safety: validator-1 applied index 4, but nothing beyond 3 is committed", () => _monitor.Applied(One,
            new LogIndex(4), NodeId.None, 0, 0, skipped: false, content: 7, stateHash: 30));

    [Fact]
    public void It_finds_a_snapshot_with_a_different_state() =>
        Finds("state hash agreement", () => _monitor.SnapshotRestored(Three, new LogIndex(3), stateHash: 31, [(Origin, 1, 3)]));

    [Fact]
    public void It_finds_a_snapshot_without_marks() =>
        Finds("applied exactly once", () => _monitor.SnapshotRestored(Two, new LogIndex(3), stateHash: 30, []));

    [Fact]
    public void A_node_that_restores_a_snapshot_continues_after_it()
    {
        PlayCorrectHistory();
        _monitor.LogReplaced(Three, new LogIndex(3), new Term(1));
        _monitor.SnapshotRestored(Three, new LogIndex(3), stateHash: 30, [(Origin, 1, 3)]);
        _monitor.LogCompacted(One, new LogIndex(2));
        foreach (NodeId node in new[] { One, Three })
        {
            _monitor.BodyDurable(node, Origin, 1, 4, content: 7);
            if (node == Three)
                _monitor.LogAppended(node, [Entries.Entry(1, 4)]);
            _monitor.BatchNamed(node, new Term(1), new LogIndex(4), Origin, 1, 4, content: 7);
            _monitor.Durable(node, [Entries.Entry(1, 4)]);
        }
        _monitor.Committed(One, isLeader: true, [Entries.Entry(1, 4)]);
        Apply(Three, 4);
        _monitor.LeaderView(Three, new Term(2), Three);
        Assert.Empty(_monitor.Violations);
    }

    [Fact]
    public void It_finds_an_observer_that_applies_an_entry_twice() => FindsInObserver("applied entry 1 after entry 1", 1, 1);

    [Fact]
    public void It_finds_an_observer_that_skips_an_entry() => FindsInObserver("applied entry 3 after entry 1", 1, 3);

    [Fact]
    public void It_finds_an_observer_that_goes_back_to_an_older_snapshot()
    {
        _monitor.SnapshotRestored(NodeId.Slim(1), new LogIndex(9), 99, []);
        _monitor.SnapshotRestored(NodeId.Slim(1), new LogIndex(8), 88, []);
        Assert.StartsWith("applied exactly once: slim-1 restored", Assert.Single(_monitor.Violations), StringComparison.Ordinal);
    }

    [Fact]
    public void Its_properties_have_the_names_used_in_results()
    {
        Assert.Equal(13, SafetyMonitor.Properties.Distinct().Count());
        Assert.All(SafetyMonitor.Properties, p => Assert.Matches("^[a-z]+([A-Z][a-z]+)+$", p));
    }

    private void FindsInObserver(string what, params long[] indices)
    {
        foreach (long index in indices)
            _monitor.Applied(NodeId.Slim(1), new LogIndex(index), Origin, 1, index, skipped: false, content: 7, stateHash: 1);
        Assert.Equal($"applied exactly once: slim-1 {what}",
            Assert.Single(_monitor.Violations, v => v.StartsWith("applied exactly once", StringComparison.Ordinal)));
    }

    private void Finds(string property, Action violation)
    {
        PlayCorrectHistory();
        violation();
        Assert.StartsWith(property, Assert.Single(_monitor.Violations), StringComparison.Ordinal);
    }

    /// <summary>The leader has applied the removal of the fourth voter, and its follower has not.</summary>
    private static SafetyMonitor LeaderWithThreeOfFourVoters()
    {
        var monitor = new SafetyMonitor(VotingConfiguration.Of(4, QuorumRule.Majority));
        monitor.LeaderView(One, new Term(1), One);
        monitor.LeaderView(Two, new Term(1), One);
        monitor.ConfigurationAdopted(One, new LogIndex(1), VotingConfiguration.Of(3, QuorumRule.Majority));
        return monitor;
    }

    /// <summary>validator-1 leads and has four entries. Three of them are durable on two of three validators, committed and applied.
    /// validator-2 then restarts and applies them again.</summary>
    private void PlayCorrectHistory()
    {
        foreach (NodeId node in new[] { One, Two, Three })
            _monitor.LogRecovered(node, LogIndex.Zero, Term.Zero, []);
        _monitor.LeaderView(One, new Term(1), One);
        for (long index = 1; index <= 3; index++)
        {
            foreach (NodeId node in new[] { One, Two })
            {
                _monitor.BodyDurable(node, Origin, 1, index, content: 7);
                _monitor.LogAppended(node, [Entries.Entry(1, index)]);
                _monitor.BatchNamed(node, new Term(1), new LogIndex(index), Origin, 1, index, content: 7);
                _monitor.Durable(node, [Entries.Entry(1, index)]);
            }
            _monitor.Committed(One, isLeader: true, [Entries.Entry(1, index)]);
            _monitor.Committed(Two, isLeader: false, [Entries.Entry(1, index)]);
            foreach (NodeId node in new[] { One, Two })
                Apply(node, index);
            _monitor.Acknowledged(Origin, 1, index, content: 7);
        }
        _monitor.LogAppended(One, [Entries.Entry(1, 4)]);
        _monitor.Restarted(Two, new LogIndex(1), [(Origin, 1, 1)]);
        _monitor.LogRecovered(Two, LogIndex.Zero, Term.Zero, Entries.Behind(0, 1, 1, 1));
        Apply(Two, 2);
        Apply(Two, 3);
    }

    private void Apply(NodeId node, long index) =>
        _monitor.Applied(node, new LogIndex(index), Origin, 1, index, skipped: false, content: 7, stateHash: (ulong)index * 10);
}
