using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Tests.Learning;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Runs.Tests.Browser;

[Trait("Category", "live")]
public sealed class LearnedInBrowserTests
{
    [RequiresTheory(typeof(BrowserScript))]
    [InlineData(false)]
    [InlineData(true)]
    public void No_text_touches_another_or_is_cut_off_at_any_width_in_either_colour(bool isLong)
    {
        using var folder =
            ScenarioFolder.With("costs.html",
                HtmlWriter.Page(LearnedReport.Of(isLong ? SampleNetwork.Long : SampleNetwork.Short, SampleNetwork.Files)));

        BrowserScript.Run("layout.test.mjs", new Uri(folder["costs.html"]));
    }
}
