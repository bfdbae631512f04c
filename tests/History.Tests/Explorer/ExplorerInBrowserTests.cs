using Aurigraph.Runs.Tests.Browser;

namespace Aurigraph.History.Tests.Explorer;

/// <summary>Opens the pages of the explorer in a browser.</summary>
[Trait("Category", "live")]
public sealed class ExplorerInBrowserTests(ExplorerFixture explorer) : IClassFixture<ExplorerFixture>
{
    [RequiresTheory(typeof(BrowserScript))]
    [InlineData("/")]
    [InlineData("/new")]
    [InlineData("/new#more")]
    [InlineData("/compare?run=one&run=two")]
    public void No_text_touches_another_or_is_cut_off_at_any_width_in_either_colour(string page) =>
        BrowserScript.Run("layout.test.mjs", new Uri(explorer.Client.BaseAddress!, page));

    [RequiresTheory(typeof(BrowserScript))]
    [InlineData("/")]
    public void Results_are_compared_and_a_changed_scenario_is_simulated(string page) =>
        BrowserScript.Run("explorer.test.mjs", new Uri(explorer.Client.BaseAddress!, page));
}
