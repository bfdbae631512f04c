using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;

namespace Aurigraph.Node.Tests.Dissemination;

public sealed class OriginActorTests : IDisposable
{
    private readonly NodeBench _node = new(Given.Node(Given.B1));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Body_and_reference_are_sent_at_the_same_moment()
    {
        Follow(Given.V1);
        _node.Run(5);
        _node.Forget();
        SubmitBatches(1);
        Assert.Equal([Given.V1, Given.V2, Given.V3], _node.Network.Sent.Where(s => s.Message is BodyPush).Select(s => s.To).Order());
        Assert.Equal([1L], Proposals(Given.V1)[0].References.Select(r => r.Id.Sequence));
        Assert.Single(_node.Network.Sent.Select(s => s.At).Distinct());
        Assert.All(_node.Network.Sent, s => Assert.Equal(s.Message is BodyPush ? TrafficClass.Bulk : TrafficClass.Control, s.Class));
    }

    [Fact]
    public void Bodies_are_sent_peer_by_peer_with_a_rotating_start()
    {
        SubmitBatches(3);
        Assert.Equal(3, _node.Network.Sent.Where(s => s.Message is BodyPush).Chunk(3).Select(c => c[0].To).Distinct().Count());
    }

    [Fact]
    public void A_new_incarnation_is_durable_before_the_first_batch()
    {
        using var node = new NodeBench(Given.Node(Given.B1), start: false);
        node.Log.Held = true;
        node.Start();
        node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        node.Submit(Given.Transactions(10));
        node.Run(100);
        Assert.Empty(node.Sent<BodyPush>());
        Assert.Empty(node.Sent<Proposal>());
        node.ReleaseAll();
        Assert.Equal(new BatchId(Given.B1, 1, 1), node.Sent<BodyPush>(Given.V1).Single().Body.Reference.Id);
    }

    [Fact]
    public void Each_start_raises_the_incarnation_and_begins_at_sequence_one()
    {
        SubmitBatches(2);
        _node.Crash();
        _node.Start();
        _node.Forget();
        SubmitBatches(1);
        Assert.Equal(new BatchId(Given.B1, 2, 1), _node.Sent<BodyPush>(Given.V1).Single().Body.Reference.Id);
    }

    [Fact]
    public void An_origin_sends_its_batches_again_until_its_incarnation_is_later_than_that_of_the_ledger()
    {
        const long FiftyYears = 50 * 365 * 86_400_000L;
        Follow(Given.V1);
        SubmitBatches(2);
        int rejections = 0;
        for (BatchId first; (first = Proposals(Given.V1)[0].References[0].Id).Incarnation <= FiftyYears && rejections < 20; rejections++)
        {
            _node.Forget();
            var stale = new ProposalRejected(first, ProposalRejection.StaleIncarnation, Given.V1, new Term(1));
            _node.Receive(Given.V1, stale);
            _node.Receive(Given.V1, stale);
        }

        long incarnation = _node.Log.Recover().Incarnation;
        BatchId[] expected = [new(Given.B1, incarnation, 1), new(Given.B1, incarnation, 2)];
        Assert.Equal(11, rejections);
        Assert.Equal(expected, Proposals(Given.V1).SelectMany(p => p.References).Select(r => r.Id));
        Assert.Equal(expected, _node.Sent<BodyPush>(Given.V2).Select(p => p.Body.Reference.Id));
        _node.Receive(Given.V1, new FinalNotice(expected[1], default));
        Assert.Equal(2, _node.Probe.Final.Count);
        _node.AssertSound();
    }

    [Fact]
    public void An_origin_that_is_overtaken_after_a_final_batch_sends_nothing_again()
    {
        Follow(Given.V1);
        SubmitBatches(2);
        Final(1);
        _node.Forget();

        Reject(ProposalRejection.StaleIncarnation);

        Assert.Empty(_node.Sent<BodyPush>());
        Assert.NotEmpty(_node.Probe.Failures);
    }

    [Fact]
    public void Starts_from_one_copy_of_a_folder_differ_in_their_incarnations_although_the_clock_is_behind()
    {
        using var node = new NodeBench(Given.Node(Given.B1) with { IncarnationFloor = 100, StartedAt = 1_000 }, start: false);
        HashSet<long> taken = [];
        for (int start = 0; start < 3; start++)
        {
            node.Log.Restore(5_000, new HardState(new Term(1), NodeId.None, LogIndex.Zero));
            node.Start();
            taken.Add(node.Log.Recover().Incarnation);
            node.Crash();
        }

        Assert.Equal(3, taken.Count(incarnation => incarnation > 5_000));
    }

    [Fact]
    public void Messages_about_an_earlier_incarnation_are_ignored()
    {
        _node.Crash();
        _node.Start();
        SubmitBatches(1);
        _node.Receive(Given.V1, new FinalNotice(new BatchId(Given.B1, 1, 1), default));
        _node.Receive(Given.V1,
            new ProposalRejected(new BatchId(Given.B1, 1, 1), ProposalRejection.StaleIncarnation, Given.V1, new Term(1)));
        Assert.Empty(_node.Probe.Final);
        _node.AssertSound();
    }

    [Fact]
    public void An_origin_proposes_all_unfinished_references_to_a_new_leader_in_order_without_bodies()
    {
        Follow(Given.V1);
        SubmitBatches(4);
        Final(1);
        _node.Forget();
        Follow(Given.V2, term: 2);
        Assert.Equal([2L, 3L, 4L], Assert.Single(Proposals(Given.V2)).References.Select(r => r.Id.Sequence));
        Assert.Null(Proposals(Given.V2)[0].Body);
        Assert.Empty(_node.Sent<BodyPush>());
    }

    [Fact]
    public void An_announcement_of_an_older_term_is_not_followed()
    {
        Follow(Given.V2, term: 2);
        Follow(Given.V1, term: 1);
        SubmitBatches(1);
        Assert.Empty(Proposals(Given.V1));
        Assert.Single(Proposals(Given.V2));
    }

    [Fact]
    public void After_a_rejection_the_origin_proposes_all_unfinished_references_again_after_a_delay()
    {
        Follow(Given.V1);
        SubmitBatches(3);
        Reject(ProposalRejection.UncommittedQuota);
        Reject(ProposalRejection.UncommittedQuota);
        _node.Forget();
        SubmitBatches(1);
        Assert.Empty(Proposals(Given.V1));
        _node.Run(51);
        Assert.Equal([1L, 2L, 3L, 4L], Assert.Single(Proposals(Given.V1)).References.Select(r => r.Id.Sequence));
    }

    [Fact]
    public void A_rejection_that_names_the_leader_is_followed_at_once()
    {
        Follow(Given.V1);
        SubmitBatches(1);
        _node.Receive(Given.V1, new ProposalRejected(new BatchId(Given.B1, 1, 1), ProposalRejection.NotLeader, Given.V3, new Term(2)));
        Assert.Single(Proposals(Given.V3));
    }

    [Fact]
    public void Without_a_known_leader_the_origin_sends_its_first_reference_to_all_validators_with_growing_delays()
    {
        SubmitBatches(3);
        _node.Run(3_000);
        Assert.All(_node.Settings.Validators, v => Assert.InRange(Proposals(v).Count, 5, 10));
        Assert.All(_node.Sent<Proposal>(), p => Assert.Equal([1L], p.References.Select(r => r.Id.Sequence)));
        Assert.Equal(9, _node.Sent<BodyPush>().Count);
    }

    [Fact]
    public void An_origin_that_missed_the_announcement_follows_the_leader_that_confirms_its_first_batch()
    {
        SubmitBatches(3);
        Assert.Empty(Proposals(Given.V2));
        _node.Receive(Given.V2, new FinalNotice(new BatchId(Given.B1, 1, 1), default));
        Assert.Equal([2L, 3], Proposals(Given.V2)[0].References.Select(r => r.Id.Sequence));
    }

    [Fact]
    public void A_leader_that_lacks_references_is_sent_all_from_the_first_missing_one()
    {
        Follow(Given.V1);
        SubmitBatches(4);
        _node.Forget();
        _node.Receive(Given.V1, new ProposalRejected(new BatchId(Given.B1, 1, 2), ProposalRejection.Gap, Given.V1, new Term(1)));
        Assert.Equal([2L, 3L, 4L], Assert.Single(Proposals(Given.V1)).References.Select(r => r.Id.Sequence));
    }

    [Fact]
    public void An_origin_keeps_a_silent_leader_and_asks_the_other_validators()
    {
        Follow(Given.V1);
        SubmitBatches(2);
        _node.Forget();
        _node.Run(1_500);
        Assert.All(Proposals(Given.V1), p => Assert.Equal(2, p.References.Count));
        Assert.All(Proposals(Given.V2).Concat(Proposals(Given.V3)), p => Assert.Single(p.References));
        Assert.NotEmpty(Proposals(Given.V2));
        _node.Receive(Given.V3, new ProposalRejected(new BatchId(Given.B1, 1, 1), ProposalRejection.NotLeader, Given.V2, new Term(2)));
        Assert.Equal(2, Proposals(Given.V2)[^1].References.Count);
    }

    [Fact]
    public void An_origin_that_knows_the_usual_finality_resends_lost_references_soon()
    {
        Follow(Given.V1);
        SubmitBatches(1);
        _node.Run(20);
        Final(1);
        SubmitBatches(1);
        _node.Forget();
        _node.Run(230);
        Assert.Single(Proposals(Given.V1));
    }

    [Fact]
    public void A_proposal_refused_by_the_network_is_sent_again_with_newer_references_when_there_is_room()
    {
        Follow(Given.V1);
        _node.Network.Full.Add((Given.V1, TrafficClass.Control));
        SubmitBatches(3);
        Assert.Empty(Proposals(Given.V1));
        _node.Drained(Given.V1, TrafficClass.Control);
        Assert.Equal([1L, 2L, 3L], Assert.Single(Proposals(Given.V1)).References.Select(r => r.Id.Sequence));
    }

    [Fact]
    public void A_body_refused_by_the_network_is_the_first_to_be_sent_when_there_is_room()
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Replica = settings.Replica with { Dissemination = DisseminationMode.Leader } });
        node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        node.Submit(Given.Transactions(10));
        node.Network.Full.Add((Given.V1, TrafficClass.Bulk));
        node.Submit(Given.Transactions(10));
        node.Forget();
        node.Drained(Given.V1, TrafficClass.Bulk);
        Assert.Equal(2, Assert.Single(node.Sent<Proposal>(Given.V1)).Body?.Reference.Id.Sequence);
    }

    [Fact]
    public void A_final_notice_makes_all_batches_up_to_it_final_once()
    {
        SubmitBatches(3);
        Final(2);
        Final(1);
        Final(2);
        Assert.Equal([1L, 2L], _node.Probe.Final.Select(b => b.Reference!.Id.Sequence));
        _node.AssertSound();
    }

    [Fact]
    public void An_origin_sends_at_most_a_window_of_unreleased_bytes_and_holds_back_the_rest()
    {
        SubmitBatches(15);
        Assert.Equal(10, _node.Sent<BodyPush>(Given.V1).Count);
        Assert.Equal([true], _node.Probe.Blocked);
        Credit(Given.V1, 5);
        Credit(Given.V2, 5);
        Credit(Given.V3, 5);
        Assert.Equal(15, _node.Sent<BodyPush>(Given.V1).Count);
        Assert.Equal([true, false], _node.Probe.Blocked);
    }

    [Fact]
    public void An_origin_that_lacks_only_credits_asks_the_validators_that_owe_them()
    {
        Follow(Given.V1);
        SubmitBatches(15);
        Final(10);
        Credit(Given.V1, 10);
        _node.Forget();

        _node.Run(101);

        Assert.Empty(Proposals(Given.V1));
        Assert.All([Given.V2, Given.V3], validator => Assert.Equal(10, Assert.Single(Proposals(validator)).References[0].Id.Sequence));
    }

    [Fact]
    public void Body_acknowledgements_only_release_credits_and_ordering_does_not_wait_for_them()
    {
        Follow(Given.V1);
        SubmitBatches(10);
        Assert.Equal(10, Proposals(Given.V1).Count);
        Credit(Given.V1, 10);
        Credit(Given.V2, 10);
        Assert.Empty(_node.Probe.Final);
    }

    [Fact]
    public void A_dead_or_slow_validator_does_not_stop_an_origin()
    {
        Follow(Given.V1);
        for (long batch = 1; batch <= 60; batch++)
        {
            SubmitBatches(1);
            long sent = _node.Sent<BodyPush>(Given.V1).Count;
            Credit(Given.V1, sent);
            Credit(Given.V2, sent);
            Final(sent);
            _node.Run(20);
        }
        _node.Run(500);
        Assert.Equal(60, _node.Sent<BodyPush>(Given.V1).Count);
        Assert.InRange(_node.Sent<BodyPush>(Given.V3).Count, 1, 11);
        Assert.Equal(60, _node.Sent<BodyPush>(Given.V3).Count + _node.Sent<BodySkipped>(Given.V3).Count);
    }

    [Fact]
    public void A_validator_whose_buffer_is_full_is_told_which_bodies_it_was_not_sent()
    {
        _node.Network.Full.Add((Given.V2, TrafficClass.Bulk));
        SubmitBatches(1);
        Assert.Equal([new BatchId(Given.B1, 1, 1)], _node.Sent<BodySkipped>(Given.V2).Select(s => s.Id));
        Assert.Empty(_node.Sent<BodySkipped>(Given.V1));
    }

    [Fact]
    public void A_pull_is_answered_with_unfinished_batches_of_this_incarnation_only()
    {
        SubmitBatches(3);
        Final(1);
        _node.Forget();
        _node.Receive(Given.V2,
            new BodyPull([Given.Reference(Given.B1, 1), Given.Reference(Given.B1, 3), Given.Reference(Given.B1, 2, incarnation: 9)]));
        BodyPush push = Assert.Single(_node.Sent<BodyPush>(Given.V2));
        Assert.Equal((3L, true), (push.Body.Reference.Id.Sequence, push.Pulled));
    }

    [Fact]
    public void A_pulled_body_is_sent_again_only_when_the_last_copy_has_left_the_connection()
    {
        SubmitBatches(1);
        _node.Forget();
        _node.Network.Delivered[Given.V2] = 0;
        var pull = new BodyPull([Given.Reference(Given.B1, 1)]);
        _node.Receive(Given.V2, pull);
        _node.Receive(Given.V2, pull);
        Assert.Single(_node.Sent<BodyPush>(Given.V2));

        // Later bodies keep the connection busy.
        SubmitBatches(2);
        _node.Network.Delivered[Given.V2] = 1;
        _node.Receive(Given.V2, pull);
        Assert.Equal([1L, 2, 3, 1], _node.Sent<BodyPush>(Given.V2).Select(p => p.Body.Reference.Id.Sequence));
    }

    [Fact]
    public void Requested_bodies_that_the_network_refuses_follow_once_when_there_is_room()
    {
        SubmitBatches(3);
        _node.Forget();
        _node.Network.Full.Add((Given.V2, TrafficClass.Bulk));
        var pull = new BodyPull([Given.Reference(Given.B1, 2), Given.Reference(Given.B1, 3)]);
        _node.Receive(Given.V2, pull);
        _node.Receive(Given.V2, pull);

        _node.Drained(Given.V2, TrafficClass.Bulk);

        Assert.Equal([2L, 3L], _node.Sent<BodyPush>(Given.V2).Select(push => push.Body.Reference.Id.Sequence));
    }

    [Fact]
    public void With_dissemination_through_the_leader_a_body_is_sent_once_and_a_new_leader_pulls_it()
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Replica = settings.Replica with { Dissemination = DisseminationMode.Leader } });
        node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        node.Submit(Given.Transactions(10));
        Assert.NotNull(node.Sent<Proposal>(Given.V1).Single().Body);
        Assert.Empty(node.Sent<BodyPush>());
        node.Receive(Given.V2, new LeaderAnnouncement(new Term(2)));
        Assert.Null(node.Sent<Proposal>(Given.V2).Single().Body);
    }

    [Fact]
    public void An_origin_ignores_nodes_that_are_not_validators()
    {
        SubmitBatches(2);
        foreach (NodeId other in new[] { Given.Stranger, Given.B2, NodeId.None })
        {
            _node.Receive(other, new BodyCredit(1, 2));
            _node.Receive(other, new FinalNotice(new BatchId(Given.B1, 1, 2), default));
            _node.Receive(other, new LeaderAnnouncement(new Term(9)));
            _node.Receive(other, new ProposalRejected(new BatchId(Given.B1, 1, 1), ProposalRejection.NotLeader, Given.V2, new Term(9)));
        }
        _node.Forget();
        _node.Receive(Given.Stranger, new BodyPull([Given.Reference(Given.B1, 1)]));
        SubmitBatches(1);
        Assert.Empty(_node.Probe.Final);
        Assert.Empty(_node.Sent<Proposal>());
        Assert.Equal(3, _node.Sent<BodyPush>().Count);
        _node.AssertSound();
    }

    [Fact]
    public void Beyond_the_cap_batches_wait_in_order_until_earlier_ones_are_final()
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Origin = settings.Origin with { MaxInFlight = 25 } });
        node.Receive(Given.V1, new LeaderAnnouncement(new Term(1)));
        for (int i = 0; i < 4; i++)
            node.Submit(Given.Transactions(10));
        Assert.Equal([1L, 2L], Sequences(node));
        Assert.Equal([true], node.Probe.Blocked);
        node.Receive(Given.V1, new FinalNotice(new BatchId(Given.B1, 1, 1), default));
        Assert.Equal([1L, 2L, 3L], Sequences(node));
        node.Receive(Given.V1, new FinalNotice(new BatchId(Given.B1, 1, 3), default));
        Assert.Equal([1L, 2L, 3L, 4L], Sequences(node));
        Assert.Equal([true, false], node.Probe.Blocked);
        node.AssertSound();
    }

    private static IEnumerable<long> Sequences(NodeBench node) =>
        node.Sent<Proposal>(Given.V1).SelectMany(p => p.References).Select(r => r.Id.Sequence);

    private void SubmitBatches(int count)
    {
        for (int i = 0; i < count; i++)
            _node.Submit(Given.Transactions(10));
    }

    private void Follow(NodeId leader, long term = 1) => _node.Receive(leader, new LeaderAnnouncement(new Term(term)));

    private void Final(long sequence) => _node.Receive(Given.V1, new FinalNotice(new BatchId(Given.B1, 1, sequence), default));

    private void Credit(NodeId validator, long sequence) => _node.Receive(validator, new BodyCredit(1, sequence));

    private void Reject(ProposalRejection reason) =>
        _node.Receive(Given.V1, new ProposalRejected(new BatchId(Given.B1, 1, 1), reason, Given.V1, new Term(1)));

    private List<Proposal> Proposals(NodeId to) => _node.Sent<Proposal>(to);
}
