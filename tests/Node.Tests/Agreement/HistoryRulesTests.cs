using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Node.Tests.Agreement;

public sealed class HistoryRulesTests
{
    private static readonly NodeId V1 = NodeId.Validator(1);
    private static readonly NodeId V2 = NodeId.Validator(2);
    private static readonly NodeId V3 = NodeId.Validator(3);
    private static readonly NodeId Business = NodeId.Business(1);

    [Theory]
    [InlineData(5)]
    [InlineData(20)]
    public void A_node_with_the_history_of_the_network_follows_it_once_they_have_compared(int head)
    {
        Member validator = new(V1, 20), business = new(Business, head);
        Greet(business, validator);
        Assert.Equal((false, Hearing.Hold), (business.Rules.IsConfirmed, business.Hears(V1)));

        Meet(business, validator);

        Assert.Equal((true, Hearing.Pass), (business.Rules.IsConfirmed, business.Hears(V1)));
        Assert.False(business.Rules.IsComparing || validator.Rules.IsComparing);
    }

    [Theory]
    [InlineData(int.MaxValue, true)]
    [InlineData(3, false)]
    public void A_node_that_always_lags_by_more_than_a_trail_compares_when_it_reaches_an_earlier_head(int forksAt, bool isSame)
    {
        const int Lag = LedgerTrail.Capacity + 10;
        Member validator = new(V1, Lag + 5), business = new(Business, 5, forksAt);
        Meet(business, validator);

        for (int step = 1; step <= 2; step++)
        {
            Assert.Equal((false, null), (business.Rules.IsConfirmed, business.Rules.DifferenceTo(V1)));
            business.Apply(step * 20_000);
            validator.Apply((step * 20_000) + Lag);
            Meet(business, validator);
        }

        Assert.Equal((isSame, isSame), (business.Rules.IsConfirmed, business.Rules.DifferenceTo(V1) is null));
    }

    [Fact]
    public void A_node_that_is_ahead_takes_no_stream_until_the_validator_has_caught_up()
    {
        Member validator = new(V1, 10), business = new(Business, 20);
        Meet(business, validator);
        Assert.Equal((false, Hearing.Hold), (business.Rules.IsConfirmed, business.Hears(V1)));

        validator.Apply(25);
        Meet(business, validator);

        Assert.Equal((true, Hearing.Pass), (business.Rules.IsConfirmed, business.Hears(V1)));
    }

    [Theory]
    [InlineData(12, NodeRole.Business)]
    [InlineData(30, NodeRole.Business)]
    [InlineData(12, NodeRole.Validator)]
    [InlineData(30, NodeRole.Validator)]
    public void Only_the_node_that_differs_from_most_validators_is_foreign_whether_it_is_ahead_or_behind(int head, NodeRole role)
    {
        Member first = new(V1, 20), second = new(V2, 20), forked = new(role == NodeRole.Validator ? V3 : Business, head, forksAt: 11);

        Meet(forked, first);
        Assert.Equal((Hearing.Drop, Hearing.Drop), (forked.Hears(V1), first.Hears(forked.Id)));
        Assert.Null(forked.Rules.Foreign);

        Meet(forked, second);
        Assert.NotNull(forked.Rules.Foreign);
        Assert.Null(first.Rules.Apart ?? second.Rules.Apart);
    }

    [Fact]
    public void No_number_of_other_nodes_makes_a_validator_foreign()
    {
        Member validator = new(V1, 20);
        for (int number = 1; number <= 5; number++)
            Meet(validator, new Member(NodeId.Business(number), 20, forksAt: 11));
        Assert.Null(validator.Rules.Apart);
    }

    [Fact]
    public void A_validator_beyond_the_leader_keeps_apart_only_while_that_leader_is_there()
    {
        Member leader = new(V1, 10), ahead = new(V3, 20);
        leader.Rules.LeaderCommit = new LogIndex(10);

        Meet(ahead, leader);
        Assert.Equal((Hearing.Drop, Hearing.Drop), (ahead.Hears(V1), leader.Hears(V3)));
        Assert.Null(ahead.Rules.Foreign);

        ahead.Rules.Lost(V1);
        ahead.Rules.Judge();
        Assert.Null(ahead.Rules.Apart);
    }

    [Fact]
    public void A_validator_that_lags_further_than_a_trail_reaches_catches_up_and_is_confirmed_then()
    {
        Member leader = new(V1, LedgerTrail.Capacity + 100), lagging = new(V2, 10);
        Meet(lagging, leader);
        Assert.Equal((Hearing.Pass, Hearing.Pass, true), (lagging.Hears(V1), leader.Hears(V2), lagging.Rules.IsOnTrust));

        lagging.Apply(200);
        Meet(lagging, leader);

        Assert.True(lagging.Rules.IsConfirmed);
    }

    [Fact]
    public void A_running_node_compares_again_with_validators_that_have_restarted()
    {
        Member business = new(Business, 10);
        Meet(business, new Member(V1, 10));
        business.Apply(20);

        Meet(business, new Member(V1, 15, forksAt: 11) { Incarnation = 2 });
        Meet(business, new Member(V2, 15, forksAt: 11) { Incarnation = 2 });

        Assert.Contains("validator-2 has another ledger at entry 15", business.Rules.Foreign, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(11)]
    [InlineData(377)]
    [InlineData(1_000)]
    public void A_node_with_other_results_finds_the_first_entry_that_differs(int entry)
    {
        Member[] validators = [new(V1, 10), new(V2, 10)];
        Member business = new(Business, 10) { MiscalculatesAt = entry };
        Array.ForEach(validators, validator => Meet(business, validator));
        foreach (Member member in validators.Append(business))
            member.Apply(1_000);

        for (int round = 0; round < 6; round++)
            Array.ForEach(validators, validator => Meet(business, validator));

        Assert.EndsWith($"validator-1 since entry {entry}", business.Rules.Divergence!.Finding, StringComparison.Ordinal);
        Assert.False(business.Rules.IsComparing);
        Assert.All(validators, validator => Assert.Null(validator.Rules.Apart));
    }

    [Fact]
    public void A_point_without_balances_does_not_hide_an_earlier_difference()
    {
        Member[] validators = [new(V1, 10), new(V2, 10)];
        Member business = new(Business, 10) { MiscalculatesAt = 13 };
        Array.ForEach(validators, validator => Meet(business, validator));
        validators[0].Apply(19);
        validators[0].Trail.Add(LedgerPoint.Of(new LogIndex(20), new Term(1), 20, balancesHash: null)); // As after a snapshot.
        business.Apply(20);
        Meet(business, validators[0]);
        foreach (Member member in validators.Append(business))
            member.Apply(30);

        for (int round = 0; round < 6; round++)
            Array.ForEach(validators, validator => Meet(business, validator));

        Assert.Matches("since entry (13|21 or earlier)$", business.Rules.Divergence!.Finding);
    }

    [Fact]
    public void A_validator_with_other_results_than_most_voters_is_foreign_although_another_one_shares_them()
    {
        Member[] all = [.. Enumerable.Range(1, 5).Select(n => new Member(NodeId.Validator(n), 10) { MiscalculatesAt = n < 3 ? 11 : 99 })];
        Array.ForEach(all, member => member.Apply(20));
        all[0].Rules.Voters = [.. all.Select(member => member.Id)];

        Array.ForEach(all[1..4], other => Meet(all[0], other));
        Assert.Null(all[0].Rules.Foreign);

        Meet(all[0], all[4]);
        Assert.NotNull(all[0].Rules.Foreign);
    }

    private static void Greet(Member one, Member other)
    {
        one.Rules.Greeted(other.Id, other.Incarnation);
        other.Rules.Greeted(one.Id, one.Incarnation);
    }

    /// <summary>Exchanges notices until each side has answered the other's answer.</summary>
    private static void Meet(Member one, Member other)
    {
        Greet(one, other);
        for (int turn = 0; turn < 6; turn++, (one, other) = (other, one))
        {
            var notice = new PeerNotice(5, 5, 3) { History = one.Rules.NoticeFor(other.Id) };
            other.Rules.Heard(one.Id, notice);
            other.Rules.Judge();
        }
    }

    /// <summary>A node of a network with three validators, which starts at some entry.</summary>
    private sealed class Member
    {
        private readonly int _forksAt;

        public Member(NodeId id, int head, int forksAt = int.MaxValue)
        {
            (Id, _forksAt) = (id, forksAt);
            Apply(head);
            Rules = new HistoryRules(id, validators: 3, Trail, Trail.Head.Index, LogIndex.Zero) { CoversContent = true };
        }

        public NodeId Id { get; }

        public long Incarnation { get; init; } = 1;

        public int MiscalculatesAt { get; init; } = int.MaxValue;

        public LedgerTrail Trail { get; } = new();

        public HistoryRules Rules { get; }

        public Hearing Hears(NodeId peer) => Rules.HearingOf(peer, isStream: true);

        public void Apply(int upTo)
        {
            for (long index = Trail.Head.Index.Value + 1; index <= upTo; index++)
            {
                ulong balances = index < MiscalculatesAt ? 2UL : 4UL;
                Trail.Add(LedgerPoint.Of(new LogIndex(index), new Term(1), (ulong)(index < _forksAt ? index : -index), balances));
            }
        }
    }
}
