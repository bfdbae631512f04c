using Aurigraph.Capacity.Search;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class ChoiceTests
{
    private static readonly string[] Ranked = ["small", "medium", "large", "huge"];

    [Fact]
    public async Task A_ranking_sees_each_trial_before_it_offers_the_next_candidate()
    {
        var choice = new Choice<string>(trialsMax: 10);

        string? best = await choice.MakeAsync(Ranked.TakeWhile(_ => choice.Best is null), name => Task.FromResult((name, name != "small")));

        Assert.Equal("medium", best);
        Assert.Equal(["small"], choice.Failed);
    }

    [Fact]
    public async Task No_more_candidates_are_tried_than_allowed()
    {
        var choice = new Choice<string>(trialsMax: 3);

        Assert.Null(await choice.MakeAsync(Ranked, name => Task.FromResult((name, name == "huge"))));
        Assert.Equal(Ranked[..3], choice.Failed);
    }
}
