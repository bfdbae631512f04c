using Aurigraph.Node.Agreement;

namespace Aurigraph.Node.Tests.Agreement;

public sealed class AgreementRulesTests
{
    private static readonly NodeId Validator = NodeId.Validator(2);
    private static readonly NodeId Slim = NodeId.Slim(1);
    private static readonly StoredVersions Old = new(3, 3);
    private static readonly StoredVersions Promised = new(4, 3);

    private readonly AgreementRules _rules = new([Validator, Slim], newest: 4, validators: 5);

    [Fact]
    public void A_version_is_promised_only_while_all_nodes_are_connected_with_it()
    {
        _rules.LaneUp(Validator, 4);
        _rules.LaneUp(Slim, 3);
        Assert.Equal(Old, _rules.Next(Old));
        Assert.Equal([Slim], _rules.Awaited(Old));

        _rules.LaneUp(Slim, 4);
        Assert.Equal(Promised, _rules.Next(Old));

        _rules.LaneDown(Validator);
        Assert.Equal(Old, _rules.Next(Old));
    }

    [Fact]
    public void A_version_is_used_only_once_all_nodes_have_promised_it()
    {
        _rules.Heard(Validator, new PeerNotice(4, 3, 5));
        _rules.Heard(Slim, new PeerNotice(3, 3, 5));
        Assert.Equal(Promised, _rules.Next(Old));

        _rules.Heard(Slim, new PeerNotice(4, 3, 5));
        Assert.Equal(new StoredVersions(4, 4), _rules.Next(Promised));
    }

    [Fact]
    public void A_founder_starts_with_the_oldest_version_of_its_release_and_waits_for_nobody()
    {
        var rules = new AgreementRules([Validator, Slim], PeerVersions.Newest, validators: 2) { MayBeFounding = true };
        StoredVersions before = rules.Next(StoredVersions.None);
        Assert.Equal(StoredVersions.None with { IsFounding = true }, before);

        rules.IsFounder = true;
        Assert.Equal(new StoredVersions(PeerVersions.Oldest, PeerVersions.Oldest), rules.Next(before));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_of_a_network_that_is_partly_held_announces_no_newer_version(bool isFounder)
    {
        var rules = new AgreementRules([Validator, Slim], PeerVersions.Newest, validators: 2) { IsFounder = isFounder };
        rules.LaneUp(Validator, PeerVersions.Newest);
        rules.Heard(Validator, new PeerNotice(5, 5, 2));

        Assert.Equal(new StoredVersions(5, 5), rules.Next(StoredVersions.None));
    }

    [Fact]
    public void A_node_learns_the_version_in_use_from_one_peer_and_never_goes_back()
    {
        Assert.Equal(new StoredVersions(4, 4), _rules.Next(new StoredVersions(4, 4)));
        _rules.Heard(Validator, new PeerNotice(4, 4, 5));
        Assert.Equal(new StoredVersions(4, 4), _rules.Next(Old));
    }

    [Fact]
    public void A_node_promises_no_version_that_it_does_not_speak()
    {
        _rules.Heard(Validator, new PeerNotice(5, 4, 5));
        Assert.Equal(Old, _rules.Next(Old));
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(6, false)]
    [InlineData(4, false)]
    public void A_validator_is_removed_only_when_every_node_has_the_same_file(int validatorsOfSlim, bool isAgreed)
    {
        _rules.LaneUp(Validator, 4);
        _rules.Heard(Validator, new PeerNotice(4, 4, 5));
        Assert.False(_rules.AreValidatorsAgreed());

        _rules.LaneUp(Slim, 4);
        _rules.Heard(Slim, new PeerNotice(4, 4, validatorsOfSlim));
        Assert.Equal(isAgreed, _rules.AreValidatorsAgreed());
    }

    [Fact]
    public void Only_validators_that_every_node_knows_are_admitted()
    {
        _rules.LaneUp(Validator, 4);
        _rules.Heard(Validator, new PeerNotice(4, 4, 5));
        Assert.Null(_rules.KnownValidators);

        _rules.LaneUp(Slim, 4);
        _rules.Heard(Slim, new PeerNotice(4, 4, 3));
        Assert.Equal(3, _rules.KnownValidators);
        Assert.Equal([Slim], _rules.Awaited(new StoredVersions(4, 4)));

        _rules.Heard(Slim, new PeerNotice(4, 4, 7));
        Assert.Equal(5, _rules.KnownValidators);
    }
}
